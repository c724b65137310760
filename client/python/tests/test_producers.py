import asyncio
import unittest
from concurrent.futures import ThreadPoolExecutor, wait

import sluice
import sluice.aio
from fake_node import FakeNode


class ProducersTest(unittest.TestCase):
    def setUp(self):
        self.node = FakeNode(self)

    def test_batches_grow_to_what_the_node_allows(self):
        with sluice.Sender(self.node.client(), "q.fifo") as sender:
            self.node.answering.clear()
            for number in range(250):
                sender.send(str(number), message_group_id="g")
            self.node.answering.set()

        self.assertEqual([int(entry.message_body) for entry in self.node.stored], list(range(250)))
        self.assertEqual(max(self.node.batches), 100)

    def test_an_invalid_message_fails_alone_in_a_standard_queue(self):
        sender = sluice.Sender(self.node.client(), "q")
        results = [sender.send("invalid" if number == 17 else "m", message_group_id="g") for number in range(40)]

        self.assertRaises(sluice.SluiceError, sender.flush)
        self.assertEqual([number for number, result in enumerate(results) if result.exception()], [17])
        sender.flush()

    def test_a_failure_stops_its_message_group_until_it_is_resumed(self):
        sender = sluice.Sender(self.node.client(), "q.fifo")
        results = [sender.send(body, message_group_id="g") for body in ("a", "invalid", "b")]
        wait(results)
        self.assertEqual(results[2].exception().code, "EarlierMessageFailed")
        sender.send("other", message_group_id="h").result()

        sender.resume("g")
        sender.send("c", message_group_id="g").result()

        self.assertEqual([entry.message_body for entry in self.node.stored], ["a", "other", "c"])

    def test_waiting_messages_share_the_timeout_of_the_first(self):
        self.node.answering.clear()
        sender = sluice.Sender(self.node.client(timeout=1), "q")
        results = [sender.send("m", message_group_id="g") for _ in range(300)]

        self.assertTrue(all(result.exception().temporary for result in results))
        self.assertLess(len(self.node.batches), 10)

    def test_each_caller_of_flush_learns_of_the_failure(self):
        self.node.refusal = "ServiceUnavailable"
        sender = sluice.Sender(self.node.client(timeout=0.3), "q")
        wait([sender.send("m") for _ in range(8)])

        with ThreadPoolExecutor(2) as callers:
            self.assertTrue(all(flush.exception() for flush in [callers.submit(sender.flush) for _ in range(8)]))

        self.node.refusal = None
        sender.send("m")
        sender.flush()

    def test_a_full_queue_fails_the_message_without_a_retry(self):
        self.node.refusal = "OverLimit"
        sender = sluice.Sender(self.node.client(), "q")
        refusal = sender.send("m").exception()

        self.assertEqual((refusal.code, refusal.temporary, len(self.node.calls)), ("OverLimit", False, 1))
        self.assertRaises(sluice.SluiceError, sender.flush)
        self.node.refusal = None
        sender.send("m").result()

    def test_closing_fails_if_a_message_failed(self):
        sender = sluice.Sender(self.node.client(), "q")
        with self.assertLogs("sluice"):
            sender.send("invalid").exception()
            self.assertRaises(sluice.SluiceError, sender.close)

    def test_closing_the_client_sends_what_is_buffered(self):
        with self.node.client() as client:
            sender = sluice.Sender(client, "q")
            for _ in range(300):
                sender.send("m", message_group_id="g")

        self.assertEqual(len(self.node.stored), 300)
        self.assertRaisesRegex(ValueError, "closed", sender.send, "late")

    def test_closing_the_client_fails_if_a_buffered_message_fails(self):
        self.node.answering.clear()
        client = self.node.client(timeout=1)
        sluice.Sender(client, "q").send("m")
        self.assertRaises(sluice.SluiceError, client.close)

    def test_an_object_is_no_body(self):
        with self.assertRaisesRegex(TypeError, "not dict"):
            sluice.Sender(self.node.client(), "q").send({"order": 7})

    def test_tasks_keep_their_order_in_a_full_buffer(self):
        async def send():
            async with sluice.aio.Client(sluice.Settings(self.node.address)) as client:
                sender = sluice.aio.Sender(client, "q.fifo", buffer_bytes=5_000)
                await asyncio.gather(*(sender.send(str(number), message_group_id="g") for number in range(50)))

        asyncio.run(send())

        self.assertEqual([int(entry.message_body) for entry in self.node.stored], list(range(50)))
