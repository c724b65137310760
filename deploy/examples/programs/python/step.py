"""Turns each charge into one event and one receipt, also if it is killed. Ends at SIGINT or SIGTERM."""

import signal

import sluice
from sluice.api.v1.queue_pb2 import Message


def book(message: Message) -> None:
    if not message.body.isdigit():
        raise sluice.Reject(f"not an amount: {message.body}")  # a dead letter at once
    step = sluice.current_delivery()
    step.publish("booked", message.body)  # sent if, and only if, this delivery deletes the message
    step.send("receipts", f"received {message.body} cents")


with sluice.Client() as client:
    worker = sluice.Worker(client, "charges", concurrency=4)
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: worker.stop())
    worker.run(book)
