"""Unary calls, which are repeated under one request id until they have a response or their time is over."""

import copy
import itertools
import secrets
import time
from collections.abc import Iterable
from concurrent.futures import Future, InvalidStateError
from contextlib import suppress
from typing import Any, TypeAlias

import grpc

from ._errors import SluiceError, convert
from ._failover import SILENCE_SECONDS, Connection, Failover, pause_seconds
from ._timer import Timer

Metadata: TypeAlias = Iterable[tuple[str, str | bytes]] | None

# A cluster knows a request id for two minutes.
_RETRY_SECONDS_MAX = 100.0
_LONG_POLL_SECONDS_MAX = 20

_timer = Timer()
_numbers = itertools.count(1)


class Method:
    """A method of a service on whichever connection. `kind` and `arguments` are as for a `grpc.Channel`."""

    def __init__(self, failover: Failover, kind: str, *arguments: Any, **named: Any) -> None:
        self.failover = failover
        self._kind, self._arguments, self._named = kind, arguments, named

    def on(self, connection: Connection) -> Any:
        key = (self._kind, *self._arguments, *self._named.values())
        if key not in connection.methods:
            connection.methods[key] = getattr(connection.channel, self._kind)(*self._arguments, **self._named)
        return connection.methods[key]

    def headers(self, metadata: Metadata) -> tuple[tuple[str, str | bytes], ...]:
        return (*self.failover.headers, *(metadata or ()))


class UnaryMethod(Method):
    """Like `grpc.UnaryUnaryMultiCallable`."""

    def __call__(self, request: Any, timeout: float | None = None, metadata: Metadata = None, **options: Any) -> Any:
        return self.with_call(request, timeout, metadata, **options)[0]

    def with_call(
        self, request: Any, timeout: float | None = None, metadata: Metadata = None, **options: Any
    ) -> tuple[Any, grpc.Call]:
        attempts = _Attempts(self, request, timeout, metadata, options)
        while True:
            connection = self.failover.acquire()
            try:
                result: tuple[Any, grpc.Call] = attempts.begin(self.on(connection).with_call)
                self.failover.report(connection, None)
                return result
            except grpc.RpcError as cause:
                pause = attempts.failed(connection, cause)
            finally:
                self.failover.release(connection)
            time.sleep(pause)

    def future(
        self, request: Any, timeout: float | None = None, metadata: Metadata = None, **options: Any
    ) -> "CallFuture":
        return CallFuture(self, _Attempts(self, request, timeout, metadata, options))


class _Attempts:
    def __init__(
        self, method: Method, request: Any, timeout: float | None, metadata: Metadata, options: dict[str, Any]
    ) -> None:
        if getattr(request, "request_id", None) == "":
            request = copy.copy(request)
            # Nodes remember ids of this form for longer. The prefix is new each time, because a fork would copy it.
            request.request_id = f"{secrets.token_hex(8)}-{next(_numbers)}"
        self._wait = 0
        if hasattr(request, "wait_time_seconds"):
            given = request.HasField("wait_time_seconds")
            self._wait = max(0, request.wait_time_seconds) if given else _LONG_POLL_SECONDS_MAX
        self._failover, self._request = method.failover, request
        self._options = {**options, "metadata": method.headers(metadata)}
        self._timeout = min(_RETRY_SECONDS_MAX, timeout or self._failover.settings.timeout + self._wait)
        self._deadline = time.monotonic() + self._timeout
        self._patience = SILENCE_SECONDS
        self._errors = 0
        self._last_error: SluiceError | None = None
        self._cut_short = False

    def begin(self, call: Any) -> Any:
        left = self._deadline - time.monotonic()
        self._cut_short = left < min(1, self._timeout / 2)
        return call(self._request, timeout=min(left, self._wait + self._patience), **self._options)

    def failed(self, connection: Connection, cause: grpc.RpcError) -> float:
        """Returns the pause before the next attempt, or raises."""
        error = convert(cause)
        if self._cut_short and error.code == "DEADLINE_EXCEEDED":
            raise self._last_error or error  # which is not the node's fault
        self._failover.report(connection, error)
        error = self._last_error = self._failover.explain(error)
        pause = pause_seconds(self._errors)
        self._errors += 1
        if not error.temporary or time.monotonic() + pause >= self._deadline:
            raise error
        if error.code in ("DEADLINE_EXCEEDED", "RequestTimeout"):
            self._patience *= 1.5  # the call may simply be slow
        return pause


class CallFuture(Future[Any]):
    """Like the future of a gRPC call. Its status and metadata are those of the last attempt."""

    def __init__(self, method: Method, attempts: _Attempts) -> None:
        super().__init__()
        self._method, self._attempts = method, attempts
        self._call: Any = None
        self._attempt()
        self.add_done_callback(lambda _: self.cancelled() and self._call.cancel())

    def result(self, timeout: float | None = None) -> Any:
        self.exception(timeout)
        return super().result()

    def exception(self, timeout: float | None = None) -> BaseException | None:
        try:
            return super().exception(timeout)
        except TimeoutError:
            raise grpc.FutureTimeoutError() from None

    def __getattr__(self, name: str) -> Any:
        if name not in ("code", "details", "initial_metadata", "trailing_metadata"):
            raise AttributeError(name)
        self.exception()
        return getattr(self._call, name)

    def _attempt(self) -> None:
        connection = None
        try:
            if not self.done():
                used = connection = self._method.failover.acquire()
                self._call = self._attempts.begin(self._method.on(used).future)
                self._call.add_done_callback(lambda call: self._attempted(used, call))
        except Exception as error:
            if connection:
                self._method.failover.release(connection)
            with suppress(InvalidStateError):
                self.set_exception(error)

    def _attempted(self, connection: Connection, call: Any) -> None:
        with suppress(InvalidStateError, grpc.FutureCancelledError):
            try:
                try:
                    response = call.result()
                except grpc.RpcError as cause:
                    return _timer.later(self._attempts.failed(connection, cause), self._attempt)
                self._method.failover.report(connection, None)
            except Exception as error:
                return self.set_exception(error)
            finally:
                self._method.failover.release(connection)
            self.set_result(response)
