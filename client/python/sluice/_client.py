from typing import Self, cast

import grpc

from ._channel import FailoverChannel
from ._failover import Failover
from ._settings import Settings
from ._unfinished import UnfinishedSends
from .api.v1.consumer_group_pb2_grpc import ConsumerGroupServiceStub
from .api.v1.queue_pb2_grpc import QueueServiceStub
from .api.v1.stream_pb2_grpc import StreamServiceStub
from .api.v1.topic_pb2_grpc import TopicServiceStub


class Client:
    """Stubs whose calls fail over and raise `SluiceError`. Other stubs can be made with `channel`.

    Thread-safe. After a fork, the child opens connections of its own.
    """

    def __init__(self, settings: Settings | None = None) -> None:
        self._failover = Failover(settings or Settings())
        self._unfinished = UnfinishedSends()
        self.channel = cast(grpc.Channel, FailoverChannel(self._failover))
        self.queues = QueueServiceStub(self.channel)
        self.topics = TopicServiceStub(self.channel)
        self.streams = StreamServiceStub(self.channel)
        self.groups = ConsumerGroupServiceStub(self.channel)

    def close(self) -> None:
        """Waits for the messages that producers have buffered, and raises if one of them fails."""
        try:
            self._unfinished.close()
        finally:
            self._failover.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()
