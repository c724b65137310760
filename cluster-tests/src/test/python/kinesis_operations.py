"""boto3 manages settings, shards and consumers of streams: kinesis_operations.py ENDPOINT OTHER_ENDPOINT."""

import json
import random
import sys

import boto3
import botocore.exceptions

kinesis, other = (boto3.client("kinesis", endpoint_url=url) for url in sys.argv[1:3])
FIRST = "shardId-000000000000"


def refused(text, operation, **parameters):
    try:
        answer = operation(**parameters)
    except botocore.exceptions.ClientError as error:
        answer = error
    assert isinstance(answer, Exception) and text in str(answer), answer


def summary(stream):
    return other.describe_stream_summary(**stream)["StreamDescriptionSummary"]


def create(name, **settings):
    kinesis.create_stream(StreamName=name, **settings)
    return {"StreamARN": summary({"StreamName": name})["StreamARN"]}


def settings():
    stream = create("boto-settings", ShardCount=2)
    auto = {**stream, "RecordDistributionStrategy": "AUTO"}
    refused("requires the On-Demand", kinesis.update_stream_record_distribution_strategy, **auto)
    kinesis.update_stream_mode(**stream, StreamModeDetails={"StreamMode": "ON_DEMAND"})
    refused("is in On-Demand mode", other.split_shard, **stream, ShardToSplit=FIRST, NewStartingHashKey="9")
    kinesis.update_stream_record_distribution_strategy(**auto)
    assert len({one["ShardId"] for one in other.put_records(**stream, Records=[{"Data": b""}] * 64)["Records"]}) == 2
    assert other.describe_limits()["OnDemandStreamCount"] > 0

    everything = kinesis.enable_enhanced_monitoring(**stream, ShardLevelMetrics=["ALL"])["DesiredShardLevelMetrics"]
    kinesis.disable_enhanced_monitoring(**stream, ShardLevelMetrics=everything[1:])
    assert summary(stream)["EnhancedMonitoring"] == [{"ShardLevelMetrics": ["IncomingBytes"]}]

    kms = {**stream, "EncryptionType": "KMS"}
    kinesis.start_stream_encryption(**kms, KeyId="alias/a")
    assert summary(stream)["KeyId"] == "alias/a"
    assert kinesis.put_record(**stream, Data=b"")["EncryptionType"] == "KMS"
    refused("Invalid keyId.", kinesis.stop_stream_encryption, **kms, KeyId="alias/b")
    kinesis.stop_stream_encryption(**kms, KeyId="alias/a")
    refused("is not encrypted", kinesis.stop_stream_encryption, **kms, KeyId="alias/a")

    refused("bills nothing", kinesis.update_account_settings, MinimumThroughputBillingCommitment={"Status": "ENABLED"})
    refused("not enabled for minimum", kinesis.update_stream_warm_throughput, **stream, WarmThroughputMiBps=1)
    assert kinesis.list_channels()["ChannelSummaries"] == []


def large_records():
    stream = create("boto-large", ShardCount=1)
    aggregated = bytes.fromhex("f3899ac2") + random.Random(1).randbytes((3 << 20) - 4)
    refused("less than or equal to 1048576", other.put_record, **stream, PartitionKey="k", Data=aggregated)
    kinesis.update_max_record_size(**stream, MaxRecordSizeInKiB=3072)
    other.put_record(**stream, PartitionKey="k", Data=aggregated)
    iterator = kinesis.get_shard_iterator(**stream, ShardId=FIRST, ShardIteratorType="TRIM_HORIZON")["ShardIterator"]
    assert [one["Data"] for one in kinesis.get_records(ShardIterator=iterator)["Records"]] == [aggregated]
    kinesis.delete_stream(**stream)


def listings():
    stream = create("boto-listed", ShardCount=2)
    kinesis.update_shard_count(**stream, TargetShardCount=3, ScalingType="UNIFORM_SCALING")
    page = other.list_shards(**stream, ShardFilter={"Type": "AT_LATEST"}, MaxResults=1)
    shards = page["Shards"] + other.list_shards(NextToken=page["NextToken"])["Shards"]
    assert [int(one["ShardId"][-3:]) for one in shards] == [2, 5, 6], shards

    names = [f"c{number:02}" for number in range(20)]
    consumers = [kinesis.register_stream_consumer(**stream, ConsumerName=name)["Consumer"] for name in names]
    refused("(ResourceInUseException)", kinesis.register_stream_consumer, **stream, ConsumerName="c00")
    pages = other.get_paginator("list_stream_consumers").paginate(**stream, PaginationConfig={"PageSize": 7})
    assert [one for page in pages for one in page["Consumers"]] == consumers
    assert summary(stream)["ConsumerCount"] == 20

    policy = json.dumps({"Statement": {"Effect": "Allow", "Principal": "*", "Action": "kinesis:*"}})
    for key, arn in (("a", stream["StreamARN"]), ("b", consumers[0]["ConsumerARN"])):
        kinesis.tag_resource(ResourceARN=arn, Tags={key: "1"})
        assert other.list_tags_for_resource(ResourceARN=arn)["Tags"] == [{"Key": key, "Value": "1"}]
        refused("invalid Json", kinesis.put_resource_policy, ResourceARN=arn, Policy="{")
        kinesis.put_resource_policy(ResourceARN=arn, Policy=policy)
        assert other.get_resource_policy(ResourceARN=arn)["Policy"] == policy
        kinesis.delete_resource_policy(ResourceARN=arn)
        refused("No resource policy found", kinesis.delete_resource_policy, ResourceARN=arn)
    kinesis.delete_stream(**stream, EnforceConsumerDeletion=True)


def subscriptions():
    stream = create("boto-pushed", ShardCount=1)
    arns = [kinesis.register_stream_consumer(**stream, ConsumerName=name)["Consumer"]["ConsumerARN"] for name in "abc"]

    def subscribe(client, arn, shard=FIRST):
        answer = client.subscribe_to_shard(ConsumerARN=arn, ShardId=shard, StartingPosition={"Type": "LATEST"})
        return (event["SubscribeToShardEvent"] for event in answer["EventStream"])

    refused("does not exist", lambda: subscribe(kinesis, arns[0], "shardId-000000000009"))
    reading, replaced, removed = (subscribe(other, arn) for arn in arns)
    subscribe(kinesis, arns[1])
    refused("Another active subscription", lambda: list(replaced))
    kinesis.deregister_stream_consumer(ConsumerARN=arns[2])
    refused("(ResourceNotFoundException)", lambda: list(removed))

    kinesis.put_record(**stream, PartitionKey="k", Data=b"last")
    kinesis.split_shard(**stream, ShardToSplit=FIRST, NewStartingHashKey="9")
    events = list(reading)
    assert [record["Data"] for event in events for record in event["Records"]] == [b"last"]
    assert "ContinuationSequenceNumber" not in events[-1] and len(events[-1]["ChildShards"]) == 2, events[-1]


for check in (settings, large_records, listings, subscriptions):
    check()
print("all held")
