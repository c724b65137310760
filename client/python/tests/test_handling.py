import unittest

from sluice._handling import Handling, Options
from sluice.api.v1 import queue_pb2 as api


class HandlingTest(unittest.TestCase):
    """The rules of a worker, with a clock that the test passes in."""

    def setUp(self):
        self.started = []
        options = Options(2, 10, 30, retry_seconds=2, retry_seconds_max=9, timeout=60, drain_seconds=10, name=None)
        self.handling = Handling(options, self.started.append)

    def receive(self, *receipts, group="", receives=1):
        attributes = {"ApproximateReceiveCount": str(receives)}
        if group:
            attributes |= {"MessageGroupId": group, "SequenceNumber": "1"}
        for receipt in receipts:
            self.handling.receive(api.Message(receipt_handle=receipt, attributes=attributes), 0)
        self.handling.dispatch(0)

    def requests(self):
        steps = [getattr(one, one.WhichOneof("step")) for one in self.handling.settlements.take_requests()]
        names = ["unseen" if getattr(step, "unseen", False) else type(step).__name__ for step in steps]
        return [(name, *step.receipt_handles) for name, step in zip(names, steps, strict=True)]

    def answer_all(self):
        while self.handling.settlements.unanswered:
            self.handling.answered(self.handling.settlements.unanswered.popitem()[1], api.ConsumeOutcome(), 0)

    def test_the_followers_of_a_failed_message_return_unseen_also_if_they_arrive_late(self):
        self.receive("a", "b", group="g")
        self.handling.finish(self.started[0], "failed")
        self.receive("c", group="g")
        self.assertEqual(self.requests(), [("unseen", "b", "c"), ("ConsumeRelease", "a")])

        self.answer_all()
        self.receive("a again", group="g")

        self.assertEqual([one.message.receipt_handle for one in self.started], ["a", "a again"])

    def test_the_retry_delay_doubles_up_to_its_maximum(self):
        for receives in (1, 2, 3, 1_000):
            self.receive("m", receives=receives)
            self.handling.finish(self.started[-1], "failed")

        delays = [request.release.visibility_timeout for request in self.handling.settlements.take_requests()]
        self.assertEqual(delays, [2, 4, 8, 9])

    def test_credit_grows_with_successes_and_shrinks_without_them(self):
        self.assertEqual(self.handling.wanted(0), 2)
        for _ in range(50):
            self.receive("m")
            self.handling.finish(self.started[-1], None)
            self.requests()
            self.answer_all()
        self.assertEqual(self.handling.wanted(0), 20)

        for _ in range(30):
            self.handling.tick(1)
        self.assertEqual(self.handling.wanted(0), 2)

    def test_an_idle_handler_gets_credit_while_messages_wait_behind_their_message_group(self):
        self.receive("a", "b", group="g")
        self.assertEqual(self.handling.wanted(0), 1)

    def test_a_message_that_waits_for_long_goes_to_other_workers(self):
        self.receive("a", "b", "c")
        self.handling.tick(3)
        self.assertEqual(self.requests(), [("unseen", "c")])

    def test_a_lease_that_cannot_be_extended_is_lost_and_never_released(self):
        self.receive("a")
        self.handling.tick(11)
        self.assertEqual(self.requests(), [("ConsumeExtend", "a")])

        self.handling.tick(30)
        self.handling.finish(self.started[0], "cancelled")

        self.assertEqual(self.started[0].cancel_reason, "lease lost")
        self.assertEqual(self.requests(), [])

    def test_a_handler_that_returns_after_its_lease_was_lost_deletes_nothing(self):
        self.receive("a")
        self.handling.tick(30)
        self.handling.finish(self.started[0], None)
        self.assertEqual(self.requests(), [])

    def test_a_stop_acknowledges_only_what_finishes_within_the_drain_time(self):
        self.receive("quick")
        self.receive("slow", "follower", group="g")
        self.handling.stop(0)
        self.handling.tick(9)
        self.handling.finish(self.started[0], None)
        self.handling.tick(10)
        self.handling.finish(self.started[1], None)
        self.assertEqual(
            self.requests(), [("unseen", "follower"), ("ConsumeRelease", "slow"), ("ConsumeAcknowledge", "quick")]
        )

    def test_no_message_overtakes_one_whose_handler_returned_after_it_was_cancelled(self):
        self.receive("a", "b", group="g")
        self.handling.cancel_handlers()
        self.handling.finish(self.started[0], None)
        self.handling.dispatch(0)
        self.assertEqual(self.requests(), [("unseen", "b"), ("ConsumeRelease", "a")])

    def test_an_unanswered_extension_is_repeated_on_the_next_stream(self):
        self.receive("a")
        self.handling.tick(11)
        self.requests()
        self.handling.stream_ended()
        self.handling.tick(12)
        self.assertEqual(self.requests(), [("ConsumeExtend", "a")])

    def test_an_unanswered_acknowledgement_is_repeated_on_the_next_stream(self):
        self.receive("a")
        self.handling.finish(self.started[0], None)
        self.requests()
        self.handling.stream_ended()
        self.assertEqual(self.requests(), [("ConsumeAcknowledge", "a")])
