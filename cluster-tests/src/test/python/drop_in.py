"""What a program that comes from AWS or an emulator expects of `sluice dev`: drop_in.py ENDPOINT."""

import json
import queue
import re
import sys
import threading
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.request import urlopen

import boto3
from botocore.exceptions import ClientError

ENDPOINT = sys.argv[1]
sqs, sns, kinesis, sts = (
    boto3.client(service, endpoint_url=ENDPOINT, region_name="eu-west-1")
    for service in ("sqs", "sns", "kinesis", "sts")
)
ACCOUNT = sts.get_caller_identity()["Account"]


def arn(service: str, name: str, region: str = "eu-west-1") -> str:
    return f"arn:aws:{service}:{region}:{ACCOUNT}:{name}"


def refused(text: str, operation: Callable, **parameters: object) -> None:
    try:
        answer = operation(**parameters)
    except ClientError as error:
        answer = error
    assert isinstance(answer, ClientError) and text in str(answer), answer


def receive(name: str, **options: object) -> dict:
    return sqs.receive_message(QueueUrl=name, WaitTimeSeconds=20, AttributeNames=["All"], **options)["Messages"][0]


def arns_follow_the_caller_and_messages_stay_as_they_are() -> None:
    sqs.create_queue(QueueName="far")
    redrive = {"deadLetterTargetArn": arn("sqs", "far"), "maxReceiveCount": 3}
    sqs.create_queue(QueueName="near", Attributes={"RedrivePolicy": json.dumps(redrive)})
    shown = sqs.get_queue_attributes(QueueUrl="near", AttributeNames=["All"])["Attributes"]
    assert (shown["QueueArn"], json.loads(shown["RedrivePolicy"])) == (arn("sqs", "near"), redrive)

    topic = sns.create_topic(Name="news")["TopicArn"]
    sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=arn("sqs", "far", "ap-south-1"))
    sns.meta.events.register("before-sign", lambda request, **_: request.headers.add_header("X-Amzn-Trace-Id", "R=1"))
    sns.publish(TopicArn=arn("sns", "news", "us-east-1"), Message=topic)
    message = receive("far")
    envelope = json.loads(message["Body"])
    assert envelope["TopicArn"] == envelope["Message"] == arn("sns", "news")
    assert message["Attributes"]["AWSTraceHeader"] == "R=1"
    assert re.search(r"/SimpleNotificationService-[0-9a-f]{32}\.pem$", envelope["SigningCertURL"])
    assert urlopen(envelope["SigningCertURL"]).read() == urlopen(ENDPOINT + "/SimpleNotificationService.pem").read()


def start_hook() -> tuple[str, queue.Queue[dict]]:
    posts: queue.Queue[dict] = queue.Queue()

    class Hook(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            posts.put(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            self.send_response(204)
            self.end_headers()

    server = HTTPServer(("127.0.0.1", 0), Hook)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://127.0.0.1:{server.server_port}", posts


def a_hook_on_this_machine_is_confirmed_and_leaves_with_one_click() -> None:
    url, posts = start_hook()
    topic = sns.create_topic(Name="hooked")["TopicArn"]
    sns.subscribe(TopicArn=topic, Protocol="http", Endpoint=url)
    urlopen(posts.get(timeout=60)["SubscribeURL"])
    sns.publish(TopicArn=topic, Message="hello")
    urlopen(posts.get(timeout=60)["UnsubscribeURL"], b"List-Unsubscribe=One-Click")
    assert posts.get(timeout=60)["Type"] == "UnsubscribeConfirmation"


def urls_of_emulators_work() -> None:
    sqs.create_queue(QueueName="jobs")
    for path in "/queue/jobs", f"/queue/eu-west-1/{ACCOUNT}/jobs":
        urlopen(f"{ENDPOINT}{path}?Action=SendMessage&MessageBody=work")
        assert receive(ENDPOINT + path)["Body"] == "work"
    for path in "/health", "/_localstack/health":
        assert json.load(urlopen(ENDPOINT + path))["services"]["sqs"] == "running"


def the_waits_for_localstack_end() -> None:
    for path, text in [
        ("/_localstack/health", '"sqs": "available"'),
        ("/_localstack/init/ready", '"completed": true,'),
        ("/_localstack/init", '"READY": true'),
    ]:
        assert text in urlopen(ENDPOINT + path).read().decode(), path


def a_key_id_of_twelve_digits_names_the_account() -> None:
    chosen = "210987654321"
    keys = {"aws_access_key_id": chosen, "aws_secret_access_key": "x"}
    queues, topics = (boto3.client(name, "eu-west-1", endpoint_url=ENDPOINT, **keys) for name in ("sqs", "sns"))
    queues.create_queue(QueueName="chosen")
    topic = topics.create_topic(Name="chosen")["TopicArn"].replace(ACCOUNT, chosen)
    raw = {"RawMessageDelivery": "true"}
    topics.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=topic.replace(":sns:", ":sqs:"), Attributes=raw)
    topics.publish(TopicArn=topic, Message=topic)
    (message,) = queues.receive_message(QueueUrl=f"{ENDPOINT}/{chosen}/chosen", WaitTimeSeconds=20)["Messages"]
    assert message["Body"] == topic


def links_lead_to_where_the_subscriber_called() -> None:
    by_name = ENDPOINT.replace("127.0.0.1", "localhost")
    url, posts = start_hook()
    topic = sns.create_topic(Name="linked")["TopicArn"]
    boto3.client("sns", "eu-west-1", endpoint_url=by_name).subscribe(TopicArn=topic, Protocol="http", Endpoint=url)
    confirmation = posts.get(timeout=60)
    urlopen(confirmation["SubscribeURL"])
    sns.publish(TopicArn=topic, Message="hello")
    for envelope in confirmation, posts.get(timeout=60):
        links = [text for name, text in envelope.items() if name.endswith("URL")]
        assert len(links) == 2 and all(link.startswith(by_name) for link in links), links


def any_token_assumes_a_role() -> None:
    role = {"RoleArn": f"arn:aws:iam::{ACCOUNT}:role/any", "RoleSessionName": "test"}
    assert sts.assume_role_with_web_identity(**role, WebIdentityToken="anything")["Credentials"]["SessionToken"]


def a_reader_at_the_end_is_not_behind() -> None:
    kinesis.create_stream(StreamName="views", ShardCount=1)
    stream = {"StreamARN": arn("kinesis", "stream/views")}
    from_aws = str(int("2" + "0" * 45 + "2", 16))
    for _ in range(2):
        kinesis.put_record(**stream, PartitionKey="k", Data=b"d", SequenceNumberForOrdering=from_aws)
    start = kinesis.get_shard_iterator(**stream, ShardId="shard-0", ShardIteratorType="TRIM_HORIZON")["ShardIterator"]
    assert kinesis.get_records(ShardIterator=start, Limit=1)["MillisBehindLatest"] > 0
    assert kinesis.get_records(ShardIterator=start)["MillisBehindLatest"] == 0
    refused("NotFound", kinesis.get_shard_iterator, **stream, ShardId="x-2147483647", ShardIteratorType="LATEST")
    refused("invalid characters", kinesis.remove_tags_from_stream, **stream, TagKeys=["a;b"])


def policies_read_back_as_written() -> None:
    for period in 30, "30":
        attributes = {"FifoTopic": "true", "ArchivePolicy": json.dumps({"MessageRetentionPeriod": period})}
        topic = sns.create_topic(Name="kept.fifo", Attributes=attributes)["TopicArn"]
    policy = '{"http": {"defaultThrottlePolicy": null}}'
    sns.set_topic_attributes(TopicArn=topic, AttributeName="DeliveryPolicy", AttributeValue=policy)
    shown = sns.get_topic_attributes(TopicArn=topic)["Attributes"]
    assert json.loads(shown["ArchivePolicy"]) == {"MessageRetentionPeriod": 30}
    assert "null" not in shown["DeliveryPolicy"]


def errors_name_the_first_cause() -> None:
    topic = {"TopicArn": sns.create_topic(Name="strict")["TopicArn"]}
    to_queue = {**topic, "Protocol": "sqs", "Endpoint": arn("sqs", "jobs")}
    device = arn("sns", "endpoint/GCM/app/00000000-0000-0000-0000-000000000000")
    refused("true or false", sns.subscribe, **to_queue, Attributes={"RawMessageDelivery": ""})
    refused("failed to parse JSON", sns.subscribe, **to_queue, Attributes={"RedrivePolicy": "{"})
    refused("line 1, column 11", sns.subscribe, **to_queue, Attributes={"FilterPolicy": '{"a": [1],}'})
    refused("does not exist for endpoint", sns.subscribe, **topic, Protocol="application", Endpoint=device)
    refused("NotFound", sns.subscribe, TopicArn=arn("sns", "absent"), Protocol="sqs", Endpoint="wrong")
    refused("ValidationError", sns.create_platform_application, Name="app", Platform="GCM", Attributes={})
    absent = {"PlatformApplicationArn": arn("sns", "app/GCM/absent"), "Attributes": {"wrong": "1"}}
    refused("NotFound", sns.set_platform_application_attributes, **absent)
    refused("InvalidParameter", sns.check_if_phone_number_is_opted_out, phoneNumber="wrong")
    long_number = {"n": {"DataType": "Number", "StringValue": "1" * 39}}
    refused("38 precision digits", sns.publish, **topic, Message="m", MessageAttributes=long_number)


def regions_read_back_as_written() -> None:
    sqs.create_queue(QueueName="abroad")
    topic = sns.create_topic(Name="regional")["TopicArn"]
    endpoint = arn("sqs", "abroad", "ap-south-1")
    subscription = sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=endpoint)["SubscriptionArn"]
    assert sns.get_subscription_attributes(SubscriptionArn=subscription)["Attributes"]["Endpoint"] == endpoint
    assert topic in sns.get_topic_attributes(TopicArn=topic)["Attributes"]["Policy"]

    east = boto3.client("sns", endpoint_url=ENDPOINT, region_name="us-east-1")
    again = east.create_topic(Name="regional")["TopicArn"]
    east.publish(TopicArn=again, Message="m")
    assert json.loads(receive("abroad")["Body"])["TopicArn"] == again


def numbers_are_exact_and_lose_their_zeros() -> None:
    sqs.create_queue(QueueName="amounts")
    topic = sns.create_topic(Name="amounts")["TopicArn"]
    redrive = json.dumps({"deadLetterTargetArn": arn("sqs", "far")}, indent=1)
    attributes = {"FilterPolicy": '{"n": [{"numeric": [">", 0]}]}', "RedrivePolicy": redrive}
    made = sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=arn("sqs", "amounts"), Attributes=attributes)
    shown = sns.get_subscription_attributes(SubscriptionArn=made["SubscriptionArn"])["Attributes"]
    assert (shown["FilterPolicy"], shown["RedrivePolicy"]) == ('{"n":[{"numeric":[">",0]}]}', redrive)
    attributes["FilterPolicy"] = shown["FilterPolicy"]
    again = sns.subscribe(TopicArn=topic, Protocol="sqs", Endpoint=arn("sqs", "amounts"), Attributes=attributes)
    assert again["SubscriptionArn"] == made["SubscriptionArn"]

    small = {"n": {"DataType": "Number", "StringValue": "0.00000040"}}
    sns.publish(TopicArn=topic, Message="small", MessageAttributes=small)
    assert json.loads(receive("amounts")["Body"])["Message"] == "small"
    sqs.send_message(QueueUrl="amounts", MessageBody="m", MessageAttributes=small)
    assert receive("amounts", MessageAttributeNames=["n"])["MessageAttributes"]["n"]["StringValue"] == "0.0000004"


def a_fifo_dead_letter_returns_under_its_first_id() -> None:
    sqs.create_queue(QueueName="dead.fifo", Attributes={"FifoQueue": "true"})
    redrive = json.dumps({"deadLetterTargetArn": arn("sqs", "dead.fifo"), "maxReceiveCount": 1})
    sqs.create_queue(QueueName="back.fifo", Attributes={"FifoQueue": "true", "RedrivePolicy": redrive})
    sent = sqs.send_message(QueueUrl="back.fifo", MessageBody="m", MessageGroupId="g", MessageDeduplicationId="d")
    receive("back.fifo", VisibilityTimeout=0)
    sqs.receive_message(QueueUrl="back.fifo", WaitTimeSeconds=1)
    receive("dead.fifo", VisibilityTimeout=0)
    sqs.start_message_move_task(SourceArn=arn("sqs", "dead.fifo"))
    assert receive("back.fifo")["Attributes"]["MessageDeduplicationId"] == sent["MessageId"]


def only_later_records_claim_encryption() -> None:
    stream = {"StreamName": "kms"}
    kinesis.create_stream(**stream, ShardCount=1)
    shard = kinesis.put_record(**stream, PartitionKey="k", Data=b"before")["ShardId"]
    kinesis.start_stream_encryption(**stream, EncryptionType="KMS", KeyId="alias/k")
    kinesis.put_record(**stream, PartitionKey="k", Data=b"after")
    start = kinesis.get_shard_iterator(**stream, ShardId=shard, ShardIteratorType="TRIM_HORIZON")["ShardIterator"]
    records = kinesis.get_records(ShardIterator=start)["Records"]
    assert [record.get("EncryptionType") for record in records] == [None, "KMS"]


arns_follow_the_caller_and_messages_stay_as_they_are()
regions_read_back_as_written()
numbers_are_exact_and_lose_their_zeros()
a_fifo_dead_letter_returns_under_its_first_id()
only_later_records_claim_encryption()
a_hook_on_this_machine_is_confirmed_and_leaves_with_one_click()
urls_of_emulators_work()
the_waits_for_localstack_end()
a_key_id_of_twelve_digits_names_the_account()
links_lead_to_where_the_subscriber_called()
any_token_assumes_a_role()
a_reader_at_the_end_is_not_behind()
policies_read_back_as_written()
errors_name_the_first_cause()
print("all held")
