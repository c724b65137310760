from collections.abc import Callable
from typing import Any

import grpc

from ._calls import Metadata, Method, UnaryMethod
from ._errors import convert
from ._failover import Connection, Failover


class StreamingMethod(Method):
    """A streaming call stays with its node."""

    def __call__(self, request: Any, timeout: float | None = None, metadata: Metadata = None, **options: Any) -> Any:
        connection = self.failover.acquire()
        try:
            call = self.on(connection)(request, timeout=timeout, metadata=self.headers(metadata), **options)
        except BaseException:
            self.failover.release(connection)
            raise
        call.add_done_callback(lambda ended: self._ended(connection, ended))
        return call

    def _ended(self, connection: Connection, call: Any) -> None:
        if not call.cancelled():
            self.failover.report(connection, convert(call))
        self.failover.release(connection)


class FailoverChannel:
    """Stands in for a `grpc.Channel`."""

    def __init__(self, failover: Failover) -> None:
        self._failover = failover

    def unary_unary(self, *arguments: Any, **named: Any) -> Callable[..., Any]:
        return UnaryMethod(self._failover, "unary_unary", *arguments, **named)

    def unary_stream(self, *arguments: Any, **named: Any) -> Callable[..., Any]:
        return StreamingMethod(self._failover, "unary_stream", *arguments, **named)

    def stream_stream(self, *arguments: Any, **named: Any) -> Callable[..., Any]:
        return StreamingMethod(self._failover, "stream_stream", *arguments, **named)

    def subscribe(self, callback: Callable[[grpc.ChannelConnectivity], None], try_to_connect: bool = False) -> None:
        """Follows the connection that is in use now."""
        connection = self._failover.acquire()
        connection.channel.subscribe(callback, try_to_connect)
        self._failover.release(connection)

    def unsubscribe(self, callback: Callable[[grpc.ChannelConnectivity], None]) -> None:
        for channel in self._failover.channels():
            channel.unsubscribe(callback)

    def close(self) -> None:
        self._failover.close()
