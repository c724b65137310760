"""Uses all of the released API of the Python client, so mypy fails when a change would break a program.

Each parameter is given by position, by name, and left out, as far as the release allowed that. Add to this file after
a release; never change what is here.
"""

import asyncio
from collections.abc import AsyncGenerator, Awaitable, Callable, Generator, Sequence
from concurrent.futures import Future
from threading import Event
from typing import assert_type

import grpc
from sluice import (
    Batch,
    Client,
    Delivery,
    GroupMember,
    Publisher,
    Putter,
    Sender,
    Settings,
    SluiceError,
    Worker,
    aio,
    current_delivery,
)
from sluice.api.v1.consume_stream_pb2 import ShardCheckpoint, ShardRecords
from sluice.api.v1.consumer_group_pb2_grpc import ConsumerGroupServiceStub
from sluice.api.v1.queue_pb2 import ListQueuesRequest, Message, SendMessageBatchResultEntry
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


def settings_of_tokens_and_channels(given: Settings, interceptor: grpc.UnaryUnaryClientInterceptor) -> None:
    Settings("", "", "", "", "", "", True, 1.5, [interceptor], [("option", 1)], "token file", "role")
    Settings(interceptors=given.interceptors, channel_options=[("option", "value")], token_file="", role="")
    assert_type((given.token_file, given.role), tuple[str, str])
    assert_type(given.channel_options, Sequence[tuple[str, int | str]])


def resumed_keys(producer: Sender | Publisher | Putter | aio.Sender | aio.Publisher | aio.Putter) -> None:
    producer.resume()
    producer.resume("key")
    producer.resume(key=None)


def cancelled_handlers(client: Client) -> None:
    Worker(client, "queue", retry_seconds_max=1, timeout=1.5, drain_seconds=1.5, name="name")
    Worker(client, "queue", retry_seconds_max=None, timeout=None, name=None)
    delivery = assert_type(current_delivery(), Delivery)
    assert_type((delivery.message, delivery.cancelled, delivery.cancel_reason), tuple[Message, Event, str])


def dead_letters(client: Client, member: GroupMember | aio.GroupMember, batch: Batch) -> None:
    GroupMember(client, "stream", "group", dead_letter_queue="queue")
    assert_type(member.lease_lost, bool)
    member.dead_letter(batch.records[0], "reason")
    member.dead_letter(record=batch.records[0], reason="reason")


async def asyncio_clients() -> None:
    await aio.Client().close()
    aio.Client(None)
    async with aio.Client(settings=Settings()) as client:
        assert_type((client.blocking, client.channel), tuple[Client, grpc.aio.Channel])
        await client.queues.ListQueues(ListQueuesRequest())
        _ = (client.topics.Publish, client.streams.PutRecord, client.groups.ConsumeStream)


async def asyncio_producers(client: aio.Client) -> None:
    async with aio.Sender(client, "queue") as sender:
        assert_type(await sender.send("body"), SendMessageBatchResultEntry)
        assert_type(await sender.enqueue("body"), asyncio.Future[SendMessageBatchResultEntry])
    async with aio.Publisher(client, "topic") as publisher:
        assert_type(await publisher.publish("message"), PublishBatchResultEntry)
        assert_type(await publisher.enqueue("message"), asyncio.Future[PublishBatchResultEntry])
    async with aio.Putter(client, "stream") as putter:
        assert_type(await putter.put("key", b"data"), PutRecordsResultEntry)
        assert_type(await putter.enqueue("key", b"data"), asyncio.Future[PutRecordsResultEntry])
    await aio.Sender(client=client, name="queue", buffer_bytes=1).send(body="body", delay_seconds=1)
    await aio.Publisher(client=client, name="topic", buffer_bytes=1).publish(message="message", subject="s")
    await aio.Putter(client=client, name="stream", buffer_bytes=1).put(key="key", data=b"data")
    await sender.enqueue(body="body", delay_seconds=1)
    await publisher.enqueue(message="message", subject="s")
    await putter.enqueue(key="key", data=b"data")
    for producer in (sender, publisher, putter):
        await producer.flush()
        await producer.close()


async def asyncio_consumers(client: aio.Client, handle: Callable[[Message], Awaitable[object]]) -> None:
    await aio.Worker(client, "queue", retry_seconds_max=1, timeout=1.5, drain_seconds=1.5, name="name").run(handle)
    worker = aio.Worker(client=client, queue="queue", concurrency=1, batch=1, lease_seconds=1, retry_seconds=1)
    await worker.run(handle=handle)
    worker.stop()
    assert_type(aiter(aio.GroupMember(client, "stream", "group")), AsyncGenerator[Batch, None])
    aio.GroupMember(client=client, stream="stream", group="group", on_checkpoint=print, member_name="a").stop()
