import asyncio
import contextvars
import logging
import threading
import unittest
from contextlib import suppress

import sluice
import sluice.aio
from fake_node import FakeNode
from opentelemetry import trace
from sluice.api.v1.queue_pb2 import Message


class WorkersTest(unittest.TestCase):
    def setUp(self):
        self.node = FakeNode(self)
        logging.disable()
        self.addCleanup(logging.disable, logging.NOTSET)

    def push(self, *bodies, **fields):
        for body in bodies:
            self.node.pushed.put(Message(body=body, receipt_handle=body, **fields))

    def run_async(self, handle, **options):
        async def run():
            async with sluice.aio.Client(sluice.Settings(self.node.address)) as client:
                worker = sluice.aio.Worker(client, "q", **options)
                await worker.run(lambda message: handle(worker, message))

        asyncio.run(run())

    def test_a_coroutine_is_refused_and_its_message_returns_unseen(self):
        async def handle(message):
            pass

        self.push("m")
        for handler in (handle, lambda message: handle(message)):
            with self.assertRaisesRegex(TypeError, "sluice.aio.Worker"):
                sluice.Worker(self.node.client(), "q").run(handler)

        self.assertEqual([release.unseen for release in self.node.settled("release")], [True])
        self.assertEqual(self.node.settled("acknowledge"), [])

    def test_asyncio_refuses_a_plain_function(self):
        self.push("m")
        with self.assertRaisesRegex(TypeError, "async handler"):
            self.run_async(lambda worker, message: None)
        self.assertEqual(self.node.settled("acknowledge"), [])

    def test_a_handler_that_ignores_its_timeout_leaves_its_place(self):
        self.push("hang", "next")
        worker = sluice.Worker(self.node.client(), "q", timeout=0.3)

        worker.run(lambda message: threading.Event().wait() if message.body == "hang" else worker.stop())

        self.assertIn("did not finish", self.node.settled("release")[0].reason)
        self.assertEqual(self.node.settled("acknowledge")[0].receipt_handles, ["next"])

    def test_a_coroutine_that_a_wrapper_returns_is_awaited(self):
        async def handle(worker):
            worker.stop()
            raise ValueError("it ran")

        async def wrapper(worker, message):
            return handle(worker)

        self.push("m")
        self.run_async(wrapper)
        self.assertEqual([release.reason for release in self.node.settled("release")], ["ValueError('it ran')"])

    def test_a_result_that_awaits_itself_ends_the_handler(self):
        class Row:
            def __await__(self):
                yield from ()
                return self

        async def handle(worker, message):
            worker.stop()
            return Row()

        self.push("m")
        self.run_async(handle)
        self.assertEqual(self.node.settled("acknowledge")[0].receipt_handles, ["m"])

    def test_lazy_work_that_a_handler_returns_is_done_before_the_acknowledgement(self):
        done = []

        class Query:
            def __await__(self):
                yield from ()
                done.append("update")

        async def handle(worker, message):
            worker.stop()
            return Query()

        self.push("m")
        self.run_async(handle)
        self.assertEqual(done, ["update"])

    def test_whole_floats_and_an_endless_limit_are_taken(self):
        worker = sluice.Worker(self.node.client(), "q", lease_seconds=30.0, retry_seconds_max=float("inf"))
        self.assertEqual(worker._options.start("q").visibility_timeout, 30)

    def test_a_task_sees_the_context_variables_of_its_caller(self):
        database, seen = contextvars.ContextVar("database", default="unset"), []

        async def handle(worker, message):
            worker.stop()
            seen.append(database.get())

        database.set("orders")
        self.push("m")
        self.run_async(handle)
        self.assertEqual(seen, ["orders"])

    def test_a_retry_delay_must_be_whole_seconds(self):
        for wrong in ({"retry_seconds": 0.5}, {"retry_seconds": "5"}, {"retry_seconds_max": 1.5}):
            with self.assertRaisesRegex(TypeError, "whole"):
                sluice.Worker(self.node.client(), "q", **wrong)

    def test_a_task_is_cancelled_after_a_stop(self):
        async def handle(worker, message):
            worker.stop()
            await asyncio.Event().wait()

        self.push("m")
        self.run_async(handle, drain_seconds=0)
        self.assertEqual([release.reason for release in self.node.settled("release")], ["stop: CancelledError()"])

    def test_a_task_that_swallows_its_cancellation_has_not_succeeded(self):
        async def handle(worker, message):
            for task in asyncio.all_tasks():  # as a program does at its end
                task.cancel()
            with suppress(asyncio.CancelledError):
                await asyncio.Event().wait()

        self.push("m")
        self.assertRaises(asyncio.CancelledError, self.run_async, handle)
        self.assertEqual([release.receipt_handles for release in self.node.settled("release")], [["m"]])
        self.assertEqual(self.node.settled("acknowledge"), [])

    def test_a_handler_continues_the_trace_of_its_sender(self):
        client, traces = self.node.client(), []
        with trace.use_span(trace.NonRecordingSpan(trace.SpanContext(7, 8, is_remote=False))):
            sluice.Sender(client, "q").send("m").result()
        self.push(
            "m",
            attributes={name: one.string_value for name, one in self.node.stored[0].message_system_attributes.items()},
        )
        worker = sluice.Worker(client, "q")

        worker.run(lambda _: (traces.append(trace.get_current_span().get_span_context().trace_id), worker.stop()))

        self.assertEqual(traces, [7])
