"""A node in the test's process, which stores what it is sent unless it is told to misbehave."""

import queue
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import grpc
import sluice
from sluice.api.v1 import queue_pb2 as api
from sluice.api.v1.queue_pb2_grpc import QueueServiceServicer, add_QueueServiceServicer_to_server

PATIENCE = 30


def wait_until(holds):
    until = time.monotonic() + PATIENCE
    while not holds():
        assert time.monotonic() < until, "waited in vain"
        time.sleep(0.01)


class FakeNode(QueueServiceServicer):
    def __init__(self, test):
        self.stored, self.batches, self.calls, self.steps = [], [], [], []
        self.refusal = None
        self.is_old = False
        self.answering = threading.Event()
        self.answering.set()
        self.pushed = queue.SimpleQueue()
        self._test = test
        server = grpc.server(ThreadPoolExecutor(16))
        add_QueueServiceServicer_to_server(self, server)
        self.address = f"127.0.0.1:{server.add_insecure_port('127.0.0.1:0')}"
        server.start()
        test.addCleanup(server.stop, 0)
        test.addCleanup(self.answering.set)

    def client(self, **settings):
        return self._test.enterContext(sluice.Client(sluice.Settings(self.address, **settings)))

    def SendMessage(self, request, context):
        self._admit(request, context)
        self.stored.append(request)
        return api.SendMessageResponse(message_id=request.message_body)

    def SendMessageBatch(self, request, context):
        self.batches.append(len(request.entries))
        self._admit(request, context)
        if any(entry.message_body == "invalid" for entry in request.entries):
            self._refuse(context, grpc.StatusCode.INVALID_ARGUMENT, "InvalidParameterValue")
        self.stored.extend(request.entries)
        return api.SendMessageBatchResponse(successful=[{"id": entry.id} for entry in request.entries])

    def Consume(self, requests, context):
        """Pushes what the test has put into `pushed`, and confirms every request."""
        for request in requests:
            self.steps.append(request)
            if request.HasField("delete_and_send") and self.is_old:
                context.set_trailing_metadata([("sluice-error-code", "InvalidParameterValue")])
                context.abort(grpc.StatusCode.INVALID_ARGUMENT, "A step of the stream has no content.")
            if request.HasField("start"):
                yield api.ConsumeResponse(started={})
            step = getattr(request, request.WhichOneof("step"))
            if hasattr(step, "tag"):
                yield api.ConsumeResponse(outcome={"tag": step.tag})
            while not self.pushed.empty():
                yield api.ConsumeResponse(messages={"messages": [self.pushed.get()]})

    def settled(self, kind):
        return [getattr(step, kind) for step in self.steps if step.HasField(kind)]

    def _admit(self, request, context):
        self.calls.append((request.request_id, context.peer(), dict(context.invocation_metadata())))
        self.answering.wait()
        if self.refusal:
            self._refuse(context, grpc.StatusCode.UNAVAILABLE, self.refusal)

    def _refuse(self, context, status, code):
        context.set_trailing_metadata([("sluice-error-code", code)])
        context.abort(status, "refused")
