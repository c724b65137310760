"""boto3 uses queues on streams: stream_queues.py CHECK ENDPOINT..."""

import collections
import concurrent.futures
import itertools
import json
import random
import sys
import time

import boto3
import botocore.config
import botocore.exceptions
from delivery_checks import on_demand_stream, put_records, refused

STALL_SECONDS_MAX = 120

kinesis = boto3.client("kinesis", endpoint_url=sys.argv[2])


def create(name, stream, start=None, **attributes):
    source = {"StreamARN": stream} | ({"StartingPosition": start} if start else {})
    created = kinesis.create_queue(QueueName=name, StreamConfigurationList=[source], QueueAttributes=attributes)
    return {"QueueARN": created["QueueDescription"]["QueueARN"]}


def after(receives):
    return {"DeadLetterConfiguration": {"TargetType": "BUILT_IN", "MaxReceiveCount": receives}}


def entries(records, **more):
    return [{"ReceiptHandle": record["ReceiptHandle"], **more} for record in records]


def receive(operation, queue, count, **parameters):
    records = []
    while len(records) < count:
        batch = operation(**queue, WaitTimeSeconds=20, **parameters)["QueueRecords"]
        assert batch, f"{len(records)} of {count} records"
        records += batch
    return records


def is_empty(queue):
    operations = (kinesis.receive_queue_records, kinesis.receive_dead_letter_queue_records)
    return not any(operation(**queue, WaitTimeSeconds=1)["QueueRecords"] for operation in operations)


def settings():
    stream = on_demand_stream(kinesis, "settings")
    queue = create("s0", stream)
    attributes = kinesis.describe_queue(**queue)["QueueDescription"]["QueueAttributes"]
    assert attributes == {"VisibilityTimeoutSeconds": 30} | after(6), attributes
    never = {"DeadLetterConfiguration": {"TargetType": "NONE"}}
    kinesis.update_queue(**queue, QueueAttributes={"VisibilityTimeoutSeconds": 0})
    attributes = kinesis.update_queue(**queue, QueueAttributes=never)["QueueDescription"]["QueueAttributes"]
    assert attributes == {"VisibilityTimeoutSeconds": 0} | never, attributes
    refused("ResourceInUse", create, name="s0", stream=stream)
    refused("Validation", create, name="s1", stream=stream, start={"Type": "AT_TIMESTAMP"})
    refused("Validation", create, name="s1", stream=stream, DeadLetterConfiguration={"TargetType": "BUILT_IN"})

    resource = {"ResourceARN": queue["QueueARN"]}
    kinesis.tag_resource(**resource, Tags={"a": "b"})
    assert kinesis.list_tags_for_resource(**resource)["Tags"] == [{"Key": "a", "Value": "b"}]
    statement = {"Effect": "Allow", "Principal": "*", "Action": "kinesis:ReceiveQueueRecords", "Resource": "*"}
    kinesis.put_resource_policy(**resource, Policy=json.dumps({"Statement": [statement]}))
    assert "ReceiveQueueRecords" in kinesis.get_resource_policy(**resource)["Policy"]
    assert kinesis.get_resource_policy(ResourceARN=stream)["Policy"] == "{}"

    queues = [queue] + [create(f"s{n}", stream) for n in range(1, 19)]
    kinesis.register_stream_consumer(StreamARN=stream, ConsumerName="twentieth")
    refused("LimitExceeded", create, name="more", stream=stream)
    refused("LimitExceeded", kinesis.register_stream_consumer, StreamARN=stream, ConsumerName="more")
    assert kinesis.describe_stream_summary(StreamARN=stream)["StreamDescriptionSummary"]["QueueCount"] == 19
    listing = {"StreamFilter": [{"StreamARN": stream}], "MaxResults": 10}
    last = kinesis.list_queues(**listing, NextToken=kinesis.list_queues(**listing)["NextToken"])
    assert len(last["QueueSummaries"]) == 9 and "NextToken" not in last
    assert "QueueUrls" not in boto3.client("sqs", endpoint_url=sys.argv[2]).list_queues()

    provisioned = {"StreamARN": stream, "StreamModeDetails": {"StreamMode": "PROVISIONED"}}
    refused("has queues", kinesis.update_stream_mode, **provisioned)
    refused("has queues", kinesis.delete_stream, StreamARN=stream, EnforceConsumerDeletion=True)
    for one in queues:
        kinesis.delete_queue(**one)
    refused("ResourceNotFound", kinesis.receive_queue_records, **queue)
    kinesis.update_stream_mode(**provisioned)
    refused("On-Demand", create, name="s0", stream=stream)


def leases():
    stream = on_demand_stream(kinesis, "leases")
    put_records(kinesis, stream, ["old"])
    queue = create("latest", stream, **after(2))
    put_records(kinesis, stream, ["new"])
    whole = receive(kinesis.receive_queue_records, create("whole", stream, {"Type": "TRIM_HORIZON"}), 2)
    [first] = receive(kinesis.receive_queue_records, queue, 1)
    assert (first["Data"], first["RecordId"], first["ReceiveCount"]) == (b"new", whole[1]["RecordId"], 1)
    assert is_empty(queue)
    handles = entries([first, whole[0]], VisibilityTimeoutSeconds=0)
    changed = kinesis.update_queue_records_visibility(**queue, Entries=handles)
    assert changed["Successful"] == entries([first]) and changed["Failed"][0]["ErrorCode"] == "InvalidArgumentException"
    [second] = receive(kinesis.receive_queue_records, queue, 1, VisibilityTimeoutSeconds=1)
    assert (second["ReceiveCount"], second["FirstReceiveTimestamp"]) == (2, first["FirstReceiveTimestamp"])

    dead = receive(kinesis.receive_dead_letter_queue_records, queue, 1)
    kinesis.update_dead_letter_queue_records_visibility(**queue, Entries=entries(dead, VisibilityTimeoutSeconds=0))
    dead = receive(kinesis.receive_dead_letter_queue_records, queue, 1)
    assert kinesis.acknowledge_queue_records(**queue, Entries=entries(dead))["Failed"]
    assert not kinesis.restore_dead_letter_queue_records(**queue, Entries=entries(dead * 2))["Failed"]
    assert kinesis.restore_dead_letter_queue_records(**queue, Entries=entries(dead))["Failed"]
    again = receive(kinesis.receive_queue_records, queue, 2, VisibilityTimeoutSeconds=0)
    assert [record["ReceiveCount"] for record in again] == [1, 2]
    dead = receive(kinesis.receive_dead_letter_queue_records, queue, 1, VisibilityTimeoutSeconds=0)
    kinesis.acknowledge_dead_letter_queue_records(**queue, Entries=entries(dead))
    assert is_empty(queue)


def large_records():
    """Those that do not fit a response must not use up their only attempt."""
    stream = on_demand_stream(kinesis, "large")
    kinesis.update_max_record_size(StreamARN=stream, MaxRecordSizeInKiB=10_240)
    data = [random.Random(seed).randbytes(10 << 20) for seed in range(4)] + [b""]
    for one in data:
        put_records(kinesis, stream, [one])
    queue = create("large", stream, {"Type": "TRIM_HORIZON"}, VisibilityTimeoutSeconds=0, **after(1))
    assert sorted(record["Data"] for record in receive(kinesis.receive_queue_records, queue, 5)) == sorted(data)


def workers():
    """Eight share the numbers below 100,000 in the stream "shared". Each thousandth always fails."""
    stream = kinesis.describe_stream_summary(StreamName="shared")["StreamDescriptionSummary"]["StreamARN"]
    queue = create("shared", stream, {"Type": "TRIM_HORIZON"}, VisibilityTimeoutSeconds=10, **after(4))
    no_retries = botocore.config.Config(retries={"total_max_attempts": 1})
    nodes = [boto3.client("kinesis", endpoint_url=url, config=no_retries) for url in sys.argv[2:]]
    acknowledged, dead = collections.Counter(), {}
    settled, progressed_at = 0, time.monotonic()

    def require_progress():
        nonlocal settled, progressed_at
        if (count := len(acknowledged) + len(dead)) > settled:
            progressed_at, settled = time.monotonic(), count
        stalled = time.monotonic() - progressed_at
        assert stalled < STALL_SECONDS_MAX, f"stalled at {len(acknowledged)} acknowledged, {len(dead)} dead"

    def call(operation, **parameters):
        for node in itertools.cycle(random.sample(nodes, len(nodes))):
            require_progress()
            try:
                return getattr(node, operation)(**queue, **parameters)
            except (botocore.exceptions.ConnectionError, botocore.exceptions.ConnectionClosedError):
                continue
            except botocore.exceptions.ClientError as error:
                assert error.response["ResponseMetadata"]["HTTPStatusCode"] == 503, error

    def work(_):
        while True:
            records = call("receive_queue_records", WaitTimeSeconds=1)["QueueRecords"]
            if not records and len(acknowledged) == 99_900 and len(dead) == 100:
                return
            if good := [record for record in records if int(record["Data"]) % 1_000]:
                assert not call("acknowledge_queue_records", Entries=entries(good))["Failed"]
                acknowledged.update([int(record["Data"]) for record in good])
            if bad := [record for record in records if record not in good]:
                call("update_queue_records_visibility", Entries=entries(bad, VisibilityTimeoutSeconds=0))
            if not records:
                found = call("receive_dead_letter_queue_records", WaitTimeSeconds=1)["QueueRecords"]
                dead.update({int(record["Data"]): record for record in found})

    with concurrent.futures.ThreadPoolExecutor(8) as threads:
        list(threads.map(work, range(8)))
    assert sorted(dead) == list(range(0, 100_000, 1_000))
    for record in dead.values():
        assert not call("restore_dead_letter_queue_records", Entries=entries([record]))["Failed"]
    for record in receive(kinesis.receive_queue_records, queue, 100):
        assert record["ReceiveCount"] == 1
        call("acknowledge_queue_records", Entries=entries([record]))
        acknowledged[int(record["Data"])] += 1
    assert set(acknowledged) == set(range(100_000)) and is_empty(queue)
    repeated = sum(count > 1 for count in acknowledged.values())
    print("acknowledged more than once:", repeated)
    assert repeated < 1_000, "only the few records whose leases ran out may come again"


globals()[sys.argv[1]]()
print("all held")
