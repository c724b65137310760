import asyncio
from collections.abc import Callable
from typing import Any, NoReturn, Self, cast

import grpc

from .. import _client as blocking
from .._settings import Settings
from ..api.v1.consumer_group_pb2_grpc import ConsumerGroupServiceStub
from ..api.v1.queue_pb2_grpc import QueueServiceStub
from ..api.v1.stream_pb2_grpc import StreamServiceStub
from ..api.v1.topic_pb2_grpc import TopicServiceStub


class _AwaitableChannel:
    def __init__(self, channel: grpc.Channel) -> None:
        self._channel = channel

    def unary_unary(self, *arguments: Any, **named: Any) -> Callable[..., Any]:
        method = self._channel.unary_unary(*arguments, **named)

        async def call(request: Any, **options: Any) -> Any:
            return await asyncio.wrap_future(cast(Any, method.future(request, **options)))

        return call

    def unary_stream(self, method: str, **named: Any) -> Callable[..., Any]:
        def refuse(*arguments: Any, **options: Any) -> NoReturn:
            raise TypeError(f"{method} streams; use Worker, GroupMember, or the stubs of client.blocking on a thread")

        return refuse

    stream_stream = unary_stream


class Client:
    """Stubs whose unary calls are awaited, fail over and raise `SluiceError`. `channel` makes other stubs."""

    def __init__(self, settings: Settings | None = None) -> None:
        self.blocking = blocking.Client(settings)
        self._failover = self.blocking._failover
        self.channel = cast(grpc.aio.Channel, _AwaitableChannel(self.blocking.channel))
        self.queues = QueueServiceStub(self.channel)
        self.topics = TopicServiceStub(self.channel)
        self.streams = StreamServiceStub(self.channel)
        self.groups = ConsumerGroupServiceStub(self.channel)

    async def close(self) -> None:
        await asyncio.to_thread(self.blocking.close)

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.close()
