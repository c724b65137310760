"""A member of a consumer group on stock gRPC: group_consumer.py HOST:PORT,... STREAM GROUP MEMBER.

Prints each record, and each checkpoint that was stored, as one line of JSON.
"""

import itertools
import json
import queue
import sys
import time

import grpc
from sluice.api.v1.consume_stream_pb2 import ConsumeStreamRequest as Request
from sluice.api.v1.consumer_group_pb2_grpc import ConsumerGroupServiceStub

PASSING = (grpc.StatusCode.UNAVAILABLE, grpc.StatusCode.DEADLINE_EXCEEDED, grpc.StatusCode.RESOURCE_EXHAUSTED)


def show(lease, **fields):
    print(json.dumps({"shard": lease.shard_id, "fencing_number": lease.fencing_number, **fields}), flush=True)


def with_heartbeats(requests):
    while True:
        try:
            yield requests.get(timeout=0.5)
        except queue.Empty:
            yield Request(heartbeat={})


def consume(channel, stream, group, member):
    requests = queue.Queue()
    requests.put(Request(join={"stream_name": stream, "group_name": group, "member_name": member}))
    for response in ConsumerGroupServiceStub(channel).ConsumeStream(with_heartbeats(requests)):
        step = response.WhichOneof("step")
        if step == "assigned":
            requests.put(Request(poll=response.assigned))
        elif step == "records":
            batch, last = response.records, ""
            for record in batch.records:
                last = record.sequence_number
                show(batch.lease, sequence_number=last, key=record.partition_key, data=record.data.decode())
            done = {"lease": batch.lease, "sequence_number": last, "end_of_shard": batch.end_of_shard}
            requests.put(Request(checkpoint=done))
            requests.put(Request(poll=batch.lease))
        elif step == "revoking":
            requests.put(Request(checkpoint={"lease": response.revoking, "release": True}))
        elif step == "checkpointed" and not response.checkpointed.fenced:
            show(response.checkpointed.checkpoint.lease, checkpoint=response.checkpointed.checkpoint.sequence_number)


for address in itertools.cycle(sys.argv[1].split(",")):
    with grpc.insecure_channel(address, [("grpc.max_receive_message_length", 16 << 20)]) as opened:
        try:
            consume(opened, *sys.argv[2:])
        except grpc.RpcError as error:
            if error.code() not in PASSING:
                raise
            print(error.details(), file=sys.stderr)
            time.sleep(0.1)
