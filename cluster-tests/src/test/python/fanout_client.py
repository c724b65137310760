"""boto3 sends each text through a topic and through a stream, and reads both, while a node dies.

A text counts as received when it came both ways. Arguments and output are those of aws_client.py.
"""

import argparse
import json
import sys
import time

from aws_client import CORNERS, Cluster, say


def main():
    parser = argparse.ArgumentParser()
    for option, kind in (("--queue", str), ("--addresses", str), ("--messages", int), ("--seconds", int)):
        parser.add_argument(option, type=kind, required=True)
    options = parser.parse_args()
    name, deadline = options.queue, time.monotonic() + options.seconds
    sqs, sns, kinesis = (Cluster(options.addresses.split(","), deadline, one) for one in ("sqs", "sns", "kinesis"))

    sqs.account = sqs.call("create_queue", QueueName=name)["QueueUrl"].split("/")[-2]
    topic = sns.call("create_topic", Name=name)["TopicArn"]
    sns.call("subscribe", TopicArn=topic, Protocol="sqs", Endpoint=topic.replace(":sns:", ":sqs:"))
    kinesis.call("create_stream", StreamName=name, ShardCount=3)

    sent = [f"{number} {CORNERS}" for number in range(options.messages)]
    for number, text in enumerate(sent):
        if number == len(sent) // 2:
            say(event="half_sent")
            sys.stdin.read()  # until the test has gathered all clients for one fault
        sns.call("publish", TopicArn=topic, Message=text)
        kinesis.call("put_record", StreamName=name, PartitionKey=str(number), Data=text.encode())

    records = set()
    for shard in kinesis.call("list_shards", StreamName=name)["Shards"]:
        start = {"StreamName": name, "ShardId": shard["ShardId"], "ShardIteratorType": "TRIM_HORIZON"}
        iterator = kinesis.call("get_shard_iterator", **start)["ShardIterator"]
        while (page := kinesis.call("get_records", ShardIterator=iterator, Limit=40))["Records"]:
            records.update(record["Data"].decode() for record in page["Records"])
            iterator = page["NextShardIterator"]
    say(event="half_received")

    messages = set()
    while not messages.issuperset(sent) and time.monotonic() < deadline:
        answer = sqs.call("receive_message", name, MaxNumberOfMessages=10, WaitTimeSeconds=1)
        messages.update(json.loads(message["Body"])["Message"] for message in answer.get("Messages", []))

    both, invented = records & messages, (records | messages) - set(sent)
    say(sent=len(sent), received=len(both), lost=len(set(sent) - both), invented=len(invented))


if __name__ == "__main__":
    main()
