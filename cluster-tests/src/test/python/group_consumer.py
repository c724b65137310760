"""A member of a consumer group: group_consumer.py HOST:PORT,... STREAM GROUP MEMBER.

Prints each record, and each checkpoint that was stored, as one line of JSON.
"""

import json
import sys

import sluice


def show(lease, **fields):
    print(json.dumps({"shard": lease.shard_id, "fencing_number": lease.fencing_number, **fields}), flush=True)


def stored(checkpoint):
    show(checkpoint.lease, checkpoint=checkpoint.sequence_number)


endpoints, stream, group, name = sys.argv[1:]
with sluice.Client(sluice.Settings(endpoints)) as client:
    for batch in sluice.GroupMember(client, stream, group, member_name=name, on_checkpoint=stored):
        for one in batch.records:
            show(batch.lease, sequence_number=one.sequence_number, key=one.partition_key, data=one.data.decode())
