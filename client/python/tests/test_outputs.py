import asyncio
import logging
import unittest

import sluice
import sluice.aio
from fake_node import FakeNode
from opentelemetry import trace
from sluice._handling import Handling, Options
from sluice.api.v1 import queue_pb2 as api

THROTTLED = {"code": "RequestThrottled"}
GONE = {"code": "AWS.SimpleQueueService.MessageNotInflight", "sender_fault": True}
REFUSED = {"code": "AccessDenied", "message": "not allowed", "sender_fault": True}


def setUpModule():
    logging.disable()
    unittest.addModuleCleanup(logging.disable, logging.NOTSET)


class OutputRulesTest(unittest.TestCase):
    def setUp(self):
        self.started = []
        self.handling = Handling(Options(200, 10, 30, 5, None, None, 10, None), self.started.append)

    def receive(self, *receipts, group=""):
        attributes = {"MessageGroupId": group, "SequenceNumber": "1"} if group else {}
        for receipt in receipts:
            self.handling.receive(api.Message(receipt_handle=receipt, attributes=attributes), 0)
        self.handling.dispatch(0)

    def forward(self, *bodies, failure=None):
        for delivery in self.started:
            for body in bodies:
                delivery.send("out", body)
            self.handling.finish(delivery, failure)

    def requests(self):
        return list(self.handling.settlements.take_requests())

    def kinds(self):
        return [request.WhichOneof("step") for request in self.requests()]

    def answer(self, failure=None, now=0):
        self.requests()
        sent = self.handling.settlements.unanswered.popitem()[1]
        self.handling.answered(sent, api.ConsumeOutcome(failed=[{"id": "a", **failure}] if failure else []), now)
        self.handling.dispatch(now)

    def test_a_message_group_waits_for_the_outputs(self):
        self.receive("a", "b", group="g")
        self.forward("x")
        self.handling.dispatch(0)
        self.assertEqual((self.kinds(), len(self.started)), (["delete_and_send"], 1))
        self.answer()
        self.assertEqual((len(self.started), len(self.handling.held)), (2, 1))

    def test_a_failed_handler_sends_nothing(self):
        self.receive("a")
        self.forward("x", failure="failed")
        self.assertEqual(self.kinds(), ["release"])

    def test_a_refusal_fails_the_handler_and_returns_its_message_group(self):
        self.receive("a", "b", group="g")
        self.forward("x")
        self.answer(REFUSED)
        releases = [(*one.release.receipt_handles, one.release.unseen, one.release.reason) for one in self.requests()]
        self.assertEqual(releases, [("b", True, ""), ("a", False, "not allowed")])

    def test_a_message_that_is_gone_is_not_released_and_no_follower_starts(self):
        self.receive("a", "b", group="g")
        self.forward("x")
        self.answer(GONE)
        self.assertEqual([one.release.receipt_handles for one in self.requests()], [["b"]])
        self.assertEqual(len(self.started), 1)

    def test_throttled_outputs_are_sent_again_after_growing_pauses_without_end(self):
        self.receive("a")
        self.forward("x")
        for pause in (0.1, 0.2, 0.4, 0.8, 1.6, 2, 2, 2):
            self.answer(THROTTLED)
            self.handling.tick(pause - 0.01)
            self.assertEqual(self.kinds(), [])
            self.handling.tick(pause)
            self.assertEqual(self.kinds(), ["delete_and_send"])

    def test_waiting_outputs_keep_their_lease_and_outlast_a_stream_and_a_stop(self):
        self.receive("a")
        self.forward("x")
        self.requests()
        self.handling.stream_ended()
        self.handling.stop(0)
        self.handling.tick(11)
        self.assertEqual((self.kinds(), len(self.handling.held)), (["extend", "delete_and_send"], 1))

    def test_a_refusal_after_a_lost_lease_releases_nothing(self):
        self.receive("a")
        self.forward("x")
        self.handling.tick(30)
        self.answer(REFUSED)
        self.assertEqual((self.kinds(), self.handling.held), ([], {}))

    def test_waiting_outputs_use_up_the_credit(self):
        while credit := self.handling.wanted(0):
            self.assertLess(len(self.handling.held), 4_000)
            self.started.clear()
            self.receive(*["a"] * credit)
            self.forward("x")

    def test_a_request_has_a_hundred_outputs(self):
        self.receive(*map(str, range(11)))
        self.forward(*"x" * 10)
        self.assertEqual([len(one.delete_and_send.entries) for one in self.requests()], [10, 1])

    def test_a_request_has_a_mebibyte(self):
        self.receive("a", "b", "c")
        self.forward("x" * 400_000)
        self.assertEqual([len(one.delete_and_send.entries) for one in self.requests()], [2, 1])

    def test_a_message_has_ten_outputs_of_a_mebibyte(self):
        self.receive("many", "large")
        many, large = self.started
        for _ in range(10):
            many.publish("t", "x")
        large.send("q", "é" * (1 << 19))
        self.assertRaisesRegex(ValueError, "at most 10 outputs", many.send, "q", "x")
        self.assertRaisesRegex(ValueError, "at most 1 MiB", large.send, "q", "x")


class OutputWorkersTest(unittest.TestCase):
    def setUp(self):
        self.node = FakeNode(self)

    def work(self, act, **options):
        """Returns the delivery."""
        self.node.pushed.put(api.Message(message_id="id", receipt_handle="r"))
        worker, kept = sluice.Worker(self.node.client(), "q", **options), []

        def handle(message):
            worker.stop()
            kept.append(sluice.current_delivery())
            act(kept[0])

        worker.run(handle)
        return kept[0]

    def release_after(self, error, **options):
        def fail(step):
            raise error

        self.work(fail, **options)
        return self.node.settled("release")[-1]

    def test_outputs_go_with_the_delete_and_carry_the_trace(self):
        def act(step):
            with trace.use_span(trace.NonRecordingSpan(trace.SpanContext(7, 8, is_remote=False))):
                step.publish("paid", step.message.first_message_id, subject="s")

        step = self.work(act)

        (output,) = self.node.settled("delete_and_send")[0].entries[0].outputs
        self.assertEqual((output.topic_arn, output.message_body, output.subject), ("paid", "id", "s"))
        self.assertIn("Parent=0000000000000008", output.trace_header)
        self.assertEqual(self.node.settled("acknowledge"), [])
        self.assertRaisesRegex(RuntimeError, "has ended", step.send, "q", "late")

    def test_a_task_that_outlives_its_handler_cannot_add_outputs(self):
        async def late():
            sluice.current_delivery().send("out", "late")

        async def run():
            async with sluice.aio.Client(sluice.Settings(self.node.address)) as client:
                worker, tasks = sluice.aio.Worker(client, "q"), []

                async def handle(message):
                    worker.stop()
                    tasks.append(asyncio.create_task(late()))

                await worker.run(handle)
                await tasks[0]

        self.node.pushed.put(api.Message(receipt_handle="r"))
        self.assertRaisesRegex(RuntimeError, "has ended", asyncio.run, run())

    def test_an_older_node_ends_the_worker_and_deletes_nothing(self):
        self.node.is_old = True
        self.assertRaisesRegex(sluice.SluiceError, "too old", self.work, lambda step: step.send("out", "x"))
        self.assertEqual(self.node.settled("acknowledge"), [])

    def test_a_rejection_carries_its_reason(self):
        release = self.release_after(sluice.Reject("no such customer"))
        self.assertEqual((release.reject, release.reason), (True, "no such customer"))

    def test_only_the_default_delay_yields_to_the_queue(self):
        options = ({}, {"retry_seconds": 5}, {"retry_seconds_max": 9})
        releases = [self.release_after(OSError(), **own) for own in options]
        self.assertEqual([(one.default_delay, one.visibility_timeout) for one in releases], [(1, 5), (0, 5), (0, 5)])
