"""One message a call over AWS's protocols, from 64 connections of wrk. Afterwards the stored messages are counted."""

import base64
import json
import random
import re
import time
import uuid
from http.client import HTTPConnection
from typing import Any
from urllib.parse import urlencode

from .loads import Result
from .servers import HOST, Failure, Server, run

BODY = random.Random(1).randbytes(512).hex()
DATA = base64.b64encode(BODY.encode()).decode()
JSON_SERVICES = {"sqs": ("1.0", "AmazonSQS"), "kinesis": ("1.1", "Kinesis_20131202")}
STALL_SECONDS_MAX = 20


def encode(service: str, action: str, fields: dict[str, Any]) -> tuple[dict[str, str], str]:
    scope = f"any/20260101/us-east-1/{service}/aws4_request"
    headers = {"Authorization": f"AWS4-HMAC-SHA256 Credential={scope}, SignedHeaders=host, Signature=0"}
    if service == "sns":
        form = urlencode({"Action": action, "Version": "2010-03-31"} | fields)
        return headers | {"Content-Type": "application/x-www-form-urlencoded"}, form
    version, prefix = JSON_SERVICES[service]
    headers |= {"Content-Type": f"application/x-amz-json-{version}", "X-Amz-Target": f"{prefix}.{action}"}
    return headers, json.dumps(fields)


def call(server: Server, service: str, action: str, **fields: Any) -> Any:
    headers, body = encode(service, action, fields)
    connection = HTTPConnection(HOST, server.port, timeout=60)
    connection.request("POST", "/", body, headers)
    response = connection.getresponse()
    text = response.read().decode()
    connection.close()
    if response.status != 200:
        raise Failure(f"{server.name} refused {action}: {text}")
    return text if service == "sns" else json.loads(text or "{}")


def flood(server: Server, seconds: int, service: str, action: str, **fields: str) -> tuple[int, float]:
    """The acknowledged calls and the server's CPU-microseconds. A # in a field becomes the number of the call."""
    headers, body = encode(service, action, fields)
    before, numbered, after = body.partition("#")
    lines = ["wrk.method = 'POST'", f"wrk.body = [[{body}]]", "calls = 0"]
    lines += [f"wrk.headers['{name}'] = '{value}'" for name, value in headers.items()]
    if numbered:
        text = f"[[{before}]] .. calls .. [[{after}]]"
        lines += [f"function request() calls = calls + 1; return wrk.format(nil, nil, nil, {text}) end"]
    lines += ["function done(all) print(all.requests - all.errors.status) end"]
    script = server.folder / "load.lua"
    script.write_text("\n".join(lines))
    cpu = server.cpu_seconds()
    output = run("wrk", "-t1", "-c64", f"-d{seconds}", "-s", script, f"http://{HOST}:{server.port}")
    return int(output.split()[-1]), 1e6 * (server.cpu_seconds() - cpu)


def depth(server: Server, queue: str) -> int:
    name = "ApproximateNumberOfMessages"
    return int(call(server, "sqs", "GetQueueAttributes", QueueUrl=queue, AttributeNames=[name])["Attributes"][name])


def verify_and_delete(server: Server, queue: str, acknowledged: int) -> None:
    stored, grew = 0, time.monotonic()
    while (now := depth(server, queue)) < acknowledged:
        if now > stored:
            stored, grew = now, time.monotonic()
        elif time.monotonic() - grew > STALL_SECONDS_MAX:
            raise Failure(f"{server.name} acknowledged {acknowledged} messages, but has {stored}")
        time.sleep(0.2)
    sample = call(server, "sqs", "ReceiveMessage", QueueUrl=queue, MaxNumberOfMessages=10)["Messages"]
    if not all(BODY in message["Body"] for message in sample):
        raise Failure(f"{server.name} changed a message")
    call(server, "sqs", "DeleteQueue", QueueUrl=queue)


def send(server: Server, seconds: int) -> Result:
    queue = call(server, "sqs", "CreateQueue", QueueName=uuid.uuid4().hex)["QueueUrl"]
    calls, cpu = flood(server, seconds, "sqs", "SendMessage", QueueUrl=queue, MessageBody=BODY)
    verify_and_delete(server, queue, calls)
    return Result(calls / seconds, cpu / calls)


def publish(server: Server, seconds: int) -> Result:
    """Counts what has reached the queue when the publishers stop."""
    name = uuid.uuid4().hex
    queue = call(server, "sqs", "CreateQueue", QueueName=name)["QueueUrl"]
    topic = re.findall("arn:[^<]*", call(server, "sns", "CreateTopic", Name=name))[0]
    call(server, "sns", "Subscribe", TopicArn=topic, Protocol="sqs", Endpoint=topic.replace(":sns:", ":sqs:"))
    calls, cpu = flood(server, seconds, "sns", "Publish", TopicArn=topic, Message=BODY)
    delivered = depth(server, queue)
    call(server, "sns", "SetTopicAttributes", TopicArn=topic, AttributeName="SignEnvelopes", AttributeValue="false")
    verify_and_delete(server, queue, calls)  # the rest only has to be counted
    call(server, "sns", "DeleteTopic", TopicArn=topic)
    return Result(delivered / seconds, cpu / max(1, delivered))


def put(server: Server, seconds: int) -> Result:
    name = uuid.uuid4().hex
    call(server, "kinesis", "CreateStream", StreamName=name, ShardCount=4)
    calls, cpu = flood(server, seconds, "kinesis", "PutRecord", StreamName=name, PartitionKey="#", Data=DATA)
    stored = 0
    for shard in call(server, "kinesis", "ListShards", StreamName=name)["Shards"]:
        start = {"StreamName": name, "ShardId": shard["ShardId"], "ShardIteratorType": "TRIM_HORIZON"}
        iterator = call(server, "kinesis", "GetShardIterator", **start)["ShardIterator"]
        while (page := call(server, "kinesis", "GetRecords", ShardIterator=iterator))["Records"]:
            stored += sum(record["Data"] == DATA for record in page["Records"])
            iterator = page["NextShardIterator"]
    if stored < calls:
        raise Failure(f"{server.name} acknowledged {calls} records, but has {stored}")
    call(server, "kinesis", "DeleteStream", StreamName=name)
    return Result(calls / seconds, cpu / calls)
