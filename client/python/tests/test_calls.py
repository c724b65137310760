import asyncio
import subprocess
import sys
import unittest
from unittest import mock

import grpc
import sluice.aio
from fake_node import PATIENCE, FakeNode, wait_until
from sluice.api.v1.queue_pb2 import SendMessageRequest

REQUEST = SendMessageRequest(queue_url="q", message_body="m")

FORKING = """
import multiprocessing, sys, threading, time, sluice
client = sluice.Client(sluice.Settings(sys.argv[1]))
sender = sluice.Sender(client, "q")
worker = sluice.Worker(client, "q")
threading.Thread(target=worker.run, args=[print], daemon=True).start()
sender.send("parent").result()
time.sleep(0.3)
fork = multiprocessing.get_context("fork")
children = [fork.Process(target=lambda: sender.send("child").result(20)) for _ in range(3)]
for child in children:
    child.start()
for child in children:
    child.join()
    assert child.exitcode == 0
sender.send("parent").result()
"""


class CallsTest(unittest.TestCase):
    def setUp(self):
        self.node = FakeNode(self)

    def test_a_future_is_repeated_under_one_request_id_with_its_metadata(self):
        self.node.refusal = "ServiceUnavailable"
        future = self.node.client().queues.SendMessage.future(REQUEST, metadata=[("tenant", "a")])
        wait_until(lambda: len(self.node.calls) >= 3)
        self.node.refusal = None

        self.assertEqual(future.result(PATIENCE).message_id, "m")
        self.assertEqual(future.code(), grpc.StatusCode.OK)
        self.assertEqual(len({(request_id, headers["tenant"]) for request_id, _, headers in self.node.calls}), 1)

    @mock.patch("sluice._failover.SILENCE_SECONDS", 0.1)
    @mock.patch("sluice._failover._REFUSING_SECONDS_MAX", 0.1)
    def test_a_connection_that_only_refuses_is_replaced(self):
        self.node.refusal = "RequestThrottled"
        future = self.node.client().queues.SendMessage.future(REQUEST)

        wait_until(lambda: len({peer for _, peer, _ in self.node.calls}) > 1)
        self.assertTrue(future.cancel())

    def test_interceptors_see_the_calls_of_asyncio(self):
        methods = []

        class Recorder(grpc.UnaryUnaryClientInterceptor):
            def intercept_unary_unary(self, continuation, details, request):
                methods.append(details.method)
                return continuation(details, request)

        async def send():
            async with sluice.aio.Client(sluice.Settings(self.node.address, interceptors=[Recorder()])) as client:
                return await client.queues.SendMessage(REQUEST)

        self.assertEqual(asyncio.run(send()).message_id, "m")
        self.assertEqual(methods, ["/sluice.api.v1.QueueService/SendMessage"])

    def test_children_of_a_busy_parent_send_under_ids_of_their_own_and_the_parent_can_end(self):
        subprocess.run([sys.executable, "-c", FORKING, self.node.address], check=True, timeout=2 * PATIENCE)

        self.assertEqual(sorted(entry.message_body for entry in self.node.stored), ["child"] * 3 + ["parent"] * 2)
        self.assertEqual(len({request_id for request_id, _, _ in self.node.calls}), 5)
