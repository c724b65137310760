"""The application of ClientScenarioTest. Each line of its input is a text to write; it ends with the input."""

import json
import os
import sys
import time
from concurrent.futures import ThreadPoolExecutor

import sluice
from sluice.api.v1.queue_pb2 import GetQueueUrlRequest

NAME = sys.argv[1]


def show(source, identity, text):
    os.write(1, json.dumps({"source": source, "id": identity, "text": text}).encode() + b"\n")


def do_job(message):
    if message.body != "slow":
        raise ValueError("card declined")
    time.sleep(8)
    show("job", message.message_id, message.body)


def read(member):
    for batch in member:
        for record in batch.records:
            show("stream", record.sequence_number, record.data.decode())


with sluice.Client() as client, ThreadPoolExecutor(4) as threads:
    try:
        client.queues.GetQueueUrl(GetQueueUrlRequest(queue_name="missing"))
    except sluice.SluiceError as error:
        show("error", "", error.code)

    queue = sluice.Worker(client, NAME, concurrency=2)
    fifo = sluice.Worker(client, f"{NAME}.fifo", concurrency=2)
    jobs = sluice.Worker(client, f"{NAME}-work", concurrency=2, batch=1, lease_seconds=6, retry_seconds=1)
    member = sluice.GroupMember(client, NAME, "readers")
    running = [
        threads.submit(queue.run, lambda message: show("queue", message.message_id, message.body)),
        threads.submit(fifo.run, lambda message: show("topic", message.message_id, message.body)),
        threads.submit(jobs.run, do_job),
        threads.submit(read, member),
    ]
    try:
        with (
            sluice.Sender(client, NAME, buffer_bytes=50_000) as sender,
            sluice.Publisher(client, f"{NAME}.fifo") as publisher,
            sluice.Putter(client, NAME) as putter,
        ):
            for text in map(str.strip, sys.stdin):
                sender.send(text)
                publisher.publish(text, message_group_id=text[0])
                putter.put(text[0], text.encode())
    finally:
        for reader in (queue, fifo, jobs, member):
            reader.stop()
    for ended in running:
        ended.result()
