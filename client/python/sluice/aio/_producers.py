import asyncio
from typing import Self, Unpack

from google.protobuf.message import Message

from .. import _producers as blocking
from .._batching import Producer
from .._producers import PublishFields, SendFields
from ..api.v1.queue_pb2 import SendMessageBatchRequestEntry, SendMessageBatchResultEntry
from ..api.v1.stream_types_pb2 import PutRecordsRequestEntry, PutRecordsResultEntry
from ..api.v1.topic_pb2 import PublishBatchRequestEntry, PublishBatchResultEntry
from ._client import Client


class _Producer[Entry: Message, Result]:
    """The messages of concurrent tasks share batches. Cancelling a task does not withdraw a buffered message."""

    def __init__(self, producer: Producer[Entry, Result]) -> None:
        self._producer = producer
        self._turn = asyncio.Lock()

    async def flush(self) -> None:
        """Waits for all messages so far. Raises if one fails, or has failed and not been reported yet."""
        await asyncio.wrap_future(self._producer._flush(closing=False))

    def resume(self, key: str | None = None) -> None:
        """Accepts messages of a failed key again, or of all keys. Send its failed messages again first."""
        self._producer.resume(key)

    async def close(self) -> None:
        await asyncio.wrap_future(self._producer._flush(closing=True))

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.close()

    async def _enqueue(self, entry: Entry, key: str) -> asyncio.Future[Result]:
        async with self._turn:  # tasks that wait for room keep their order
            while room := self._producer._awaited_room():
                await asyncio.wrap_future(room)
            result = asyncio.wrap_future(self._producer._add_now(entry, key))
        result.add_done_callback(_mark_retrieved)
        return result


def _mark_retrieved[Result](result: asyncio.Future[Result]) -> None:
    """`flush` reports the failures of futures that nobody awaits."""
    if not result.cancelled():
        result.exception()


class Sender(_Producer[SendMessageBatchRequestEntry, SendMessageBatchResultEntry]):
    """Sends to one queue in batches, each message group in order."""

    def __init__(self, client: Client, name: str, *, buffer_bytes: int = 8 << 20) -> None:
        self._sender = blocking.Sender(client.blocking, name, buffer_bytes=buffer_bytes)
        super().__init__(self._sender)

    async def send(self, body: str, **fields: Unpack[SendFields]) -> SendMessageBatchResultEntry:
        """Returns when the message is stored."""
        return await (await self.enqueue(body, **fields))

    async def enqueue(self, body: str, **fields: Unpack[SendFields]) -> asyncio.Future[SendMessageBatchResultEntry]:
        """Returns when the message is in the buffer."""
        return await self._enqueue(*self._sender._entry(body, fields))


class Publisher(_Producer[PublishBatchRequestEntry, PublishBatchResultEntry]):
    """Publishes to one topic in batches, each message group in order."""

    def __init__(self, client: Client, name: str, *, buffer_bytes: int = 8 << 20) -> None:
        self._publisher = blocking.Publisher(client.blocking, name, buffer_bytes=buffer_bytes)
        super().__init__(self._publisher)

    async def publish(self, message: str, **fields: Unpack[PublishFields]) -> PublishBatchResultEntry:
        """Returns when the message is stored."""
        return await (await self.enqueue(message, **fields))

    async def enqueue(self, message: str, **fields: Unpack[PublishFields]) -> asyncio.Future[PublishBatchResultEntry]:
        """Returns when the message is in the buffer."""
        return await self._enqueue(*self._publisher._entry(message, fields))


class Putter(_Producer[PutRecordsRequestEntry, PutRecordsResultEntry]):
    """Puts to one stream in batches, each key in order."""

    def __init__(self, client: Client, name: str, *, buffer_bytes: int = 8 << 20) -> None:
        self._putter = blocking.Putter(client.blocking, name, buffer_bytes=buffer_bytes)
        super().__init__(self._putter)

    async def put(self, key: str, data: bytes) -> PutRecordsResultEntry:
        """Returns when the record is stored."""
        return await (await self.enqueue(key, data))

    async def enqueue(self, key: str, data: bytes) -> asyncio.Future[PutRecordsResultEntry]:
        """Returns when the record is in the buffer."""
        return await self._enqueue(*self._putter._entry(key, data))
