"""Uses all of the released API of the Python client, so mypy fails when a change would break a program.

Each parameter is given by position, by name, and left out, as far as the release allowed that. Add to this file after
a release; never change what is here.
"""

from collections.abc import Callable, Generator
from concurrent.futures import Future
from typing import assert_type

import grpc
from sluice import Batch, Client, GroupMember, Publisher, Putter, Sender, Settings, SluiceError, Worker
from sluice.api.v1.consume_stream_pb2 import ShardCheckpoint, ShardRecords
from sluice.api.v1.consumer_group_pb2_grpc import ConsumerGroupServiceStub
from sluice.api.v1.queue_pb2 import Message, SendMessageBatchResultEntry
from sluice.api.v1.queue_pb2_grpc import QueueServiceStub
from sluice.api.v1.stream_pb2_grpc import StreamServiceStub
from sluice.api.v1.stream_types_pb2 import PutRecordsResultEntry
from sluice.api.v1.topic_pb2 import PublishBatchResultEntry
from sluice.api.v1.topic_pb2_grpc import TopicServiceStub


def settings(given: Settings) -> None:
    Settings()
    Settings("host:1", "id:secret", "file", "ca", "cert", "key", True, 1.5)
    Settings(endpoints="", credentials="", credentials_file="", tls=True, timeout=1.5)
    Settings(tls_ca="", tls_cert="", tls_key="")
    assert_type((given.endpoints, given.credentials, given.credentials_file), tuple[str, str, str])
    assert_type((given.tls_ca, given.tls_cert, given.tls_key), tuple[str, str, str])
    assert_type((given.tls, given.timeout), tuple[bool, float])
    assert_type(given.headers(), tuple[tuple[str, str], ...])
    assert_type(given.open_channels(), list[grpc.Channel])


def clients() -> None:
    Client().close()
    Client(None)
    with Client(settings=Settings()) as client:
        assert_type(client.channel, grpc.Channel)
        assert_type(client.queues, QueueServiceStub)
        assert_type(client.topics, TopicServiceStub)
        assert_type(client.streams, StreamServiceStub)
        assert_type(client.groups, ConsumerGroupServiceStub)


def errors() -> Exception:
    error = SluiceError("code", "message")
    assert_type((error.code, error.message, error.temporary), tuple[str, str, bool])
    return SluiceError(code="code", message="message")


def producers(client: Client) -> None:
    with Sender(client, "queue") as sender, Publisher(client, "topic") as publisher, Putter(client, "stream") as putter:
        assert_type(sender.send("body"), Future[SendMessageBatchResultEntry])
        assert_type(publisher.publish("message"), Future[PublishBatchResultEntry])
        assert_type(putter.put("key", b"data"), Future[PutRecordsResultEntry])
    Sender(client=client, name="queue", buffer_bytes=1).send(body="body", message_group_id="g", delay_seconds=1)
    Publisher(client=client, name="topic", buffer_bytes=1).publish(message="message", message_group_id="g", subject="s")
    Putter(client=client, name="stream", buffer_bytes=1).put(key="key", data=b"data")
    for producer in (sender, publisher, putter):
        producer.flush()
        producer.close()


def workers(client: Client, handle: Callable[[Message], object]) -> None:
    Worker(client, "queue").run(handle)
    worker = Worker(client=client, queue="queue", concurrency=1, batch=1, lease_seconds=1, retry_seconds=1)
    worker.run(handle=handle)
    worker.stop()


def members(client: Client, batch: Batch, on_checkpoint: Callable[[ShardCheckpoint], object]) -> None:
    assert_type(batch, ShardRecords)
    assert_type(iter(GroupMember(client, "stream", "group")), Generator[Batch, None, None])
    GroupMember(client=client, stream="stream", group="group", on_checkpoint=on_checkpoint, member_name="a").stop()
