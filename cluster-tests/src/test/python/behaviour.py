"""The program of ClientBehaviourTest: behaviour.py MODE NAME [NUMBER...]. See BehaviourProgram."""

import json
import os
import sys
import threading
import time

import sluice
from sluice.api.v1.queue_pb2 import SendMessageRequest


def say(event, text=""):
    os.write(1, json.dumps({"event": event, "text": text}).encode() + b"\n")


def stop_at_end_of_input(consumer):
    threading.Thread(target=lambda: (sys.stdin.read(), consumer.stop()), daemon=True).start()


def outcome(wait):
    try:
        wait()
        return "ok"
    except sluice.SluiceError as error:
        return error.code


def send(client, queue):
    sender = sluice.Sender(client, queue)
    for line in sys.stdin:
        if line.strip() == "resume":
            sender.resume("g")
            continue
        results = [sender.send(body, message_group_id="g") for body in line.split()]
        say("flushed", "ok" if outcome(sender.flush) == "ok" else "failed")
        say("outcomes", " ".join(outcome(result.result) for result in results))


def call(client, queue):
    for line in sys.stdin:
        request = SendMessageRequest(queue_url=queue, message_body=line.strip())
        say("called", outcome(lambda request=request: client.queues.SendMessage(request)))


def publish(client, topic):
    publisher = sluice.Publisher(client, topic)
    for line in sys.stdin:
        pairs = [word.split("=") for word in line.split()]
        results = [publisher.publish(body, idempotency_key=key) for key, body in pairs]
        say("outcomes", " ".join("replayed" if is_replayed(one) else outcome(one.result) for one in results))


def is_replayed(result):
    return not result.exception() and result.result().replayed


def put(client, stream, count):
    with sluice.Putter(client, stream) as putter:
        for number in range(count):
            putter.put("key", str(number).encode())


def handle(message):
    say("begin", message.body)
    if message.body.startswith("output "):
        _, target, text = message.body.split()
        sluice.current_delivery().publish(target, text)
        sluice.current_delivery().send(target, text)
    if message.body == "reject":
        raise sluice.Reject("no such card")
    if message.body == "fail":
        raise ValueError("card declined")
    if message.body == "panic":
        raise RecursionError("card declined")
    if message.body == "exit":
        os._exit(3)
    if message.body == "hang":
        sluice.current_delivery().cancelled.wait()
        say("cancelled")
        raise InterruptedError()
    say("end", message.body)


def work(client, queue, concurrency, timeout):
    options = {"lease_seconds": 6, "retry_seconds": 1, "timeout": timeout or None, "drain_seconds": 1}
    worker = sluice.Worker(client, queue, concurrency=concurrency, **options)
    stop_at_end_of_input(worker)
    worker.run(handle)


def member(client, stream, millis):
    reader = sluice.GroupMember(client, stream, "readers", max_records=2, dead_letter_queue=stream)
    stop_at_end_of_input(reader)
    for batch in reader:
        for record in batch.records:
            if record.partition_key == "fail":
                reader.dead_letter(record, "card declined")
            else:
                say("record", record.partition_key)
            time.sleep(millis / 1000)


with sluice.Client(sluice.Settings(timeout=int(os.environ["TIMEOUT_SECONDS"]))) as opened:
    mode = {"send": send, "call": call, "publish": publish, "put": put, "work": work, "member": member}[sys.argv[1]]
    mode(opened, sys.argv[2], *map(int, sys.argv[3:]))
