"""The bidirectional calls of workers and members."""

import queue
import threading
import time
from collections.abc import Callable, Iterator
from typing import Any

import grpc

from ._errors import SluiceError, convert
from ._failover import SILENCE_SECONDS, Failover

_HEARTBEAT_SECONDS = 0.5
_SILENCE_REMEMBERED_SECONDS = 600
_PATIENCE_SECONDS_MAX = 160.0


class Patience:
    """How long a stream may be silent.

    A large response on a slow link looks like silence, so each silence doubles the limit for a while. gRPC's keepalive,
    which sees each byte, still ends a connection that is really silent.
    """

    def __init__(self) -> None:
        self._seconds, self._until = SILENCE_SECONDS, 0.0

    def seconds(self) -> float:
        return self._seconds if time.monotonic() < self._until else SILENCE_SECONDS

    def ran_out(self) -> None:
        self._seconds = min(_PATIENCE_SECONDS_MAX, 2 * self.seconds())
        self._until = time.monotonic() + _SILENCE_REMEMBERED_SECONDS


class Stream[Request, Response]:
    """One call to one node. A thread of its own gives `deliver` each response, and last the reason for the end."""

    def __init__(self, failover: Failover, first: Request, heartbeat: Request | None = None) -> None:
        self._failover, self._heartbeat = failover, heartbeat
        self._requests: queue.SimpleQueue[Request | None] = queue.SimpleQueue()
        self._requests.put(first)
        self._cancelled: SluiceError | None = None
        self._waiting_since: float | None = None
        self._longest_wait = 0.0

    def open(self, method: Callable[[grpc.Channel], Any], deliver: Callable[[Response | SluiceError], None]) -> None:
        self._connection = self._failover.acquire()
        try:
            self._call = method(self._connection.channel)(self._outgoing(), metadata=self._failover.headers)
        except BaseException:
            self._failover.release(self._connection)
            raise
        threading.Thread(target=self._read, args=[deliver], name="sluice-stream", daemon=True).start()

    def send(self, request: Request) -> None:
        self._requests.put(request)

    def half_close(self) -> None:
        self._requests.put(None)

    def cancel(self) -> None:
        self._cancelled = self._cancelled or SluiceError("CANCELLED", "the client has ended the call")
        self._call.cancel()

    def abandon(self) -> SluiceError:
        """Cancels the call because its node is silent."""
        error = self._cancelled = SluiceError("DEADLINE_EXCEEDED", "the node does not answer")
        self._failover.report(self._connection, error)
        self.cancel()
        return error

    def longest_pause(self) -> float:
        """The longest wait for the next heartbeat, which is short unless the process was paused."""
        since = self._waiting_since
        return max(self._longest_wait, 0 if since is None else time.monotonic() - since)

    def _outgoing(self) -> Iterator[Request]:
        while True:
            self._waiting_since = time.monotonic()
            try:
                request = self._requests.get(timeout=None if self._heartbeat is None else _HEARTBEAT_SECONDS)
            except queue.Empty:
                request = self._heartbeat
            self._longest_wait, self._waiting_since = self.longest_pause(), None
            if request is None:
                return
            yield request

    def _read(self, deliver: Callable[[Response | SluiceError], None]) -> None:
        error = SluiceError("UNAVAILABLE", "the node has ended the call")
        try:
            for count, response in enumerate(self._call):
                if count == 0:
                    self._failover.report(self._connection, None)
                deliver(response)
        except grpc.RpcError as cause:
            error = self._cancelled or convert(cause)
            if not self._cancelled:
                self._failover.report(self._connection, error)
                error = self._failover.explain(error)
        finally:
            self.half_close()
            self._failover.release(self._connection)
            deliver(error)
