import copy
import itertools
import random
import secrets
import time
from collections.abc import Callable
from functools import partial
from typing import Any

import grpc

from ._errors import NODE_FAILED, SluiceError, convert
from ._settings import Settings

SILENCE_SECONDS = 5.0
# A cluster knows a request id for two minutes.
_RETRY_SECONDS_MAX = 100.0
_FAILED_NODE_PENALTY_SECONDS = 30


def pause_seconds(attempt: int) -> float:
    return random.uniform(0.5, 1) * min(1.0, 0.02 * 2.0 ** min(attempt, 6))


class Failover:
    """Stands in for a channel. Calls go to one node until it fails, and are then repeated at another."""

    def __init__(self, settings: Settings) -> None:
        self.timeout = settings.timeout
        self.headers = settings.headers()
        self.channels = settings.open_channels()
        random.shuffle(self.channels)
        self._failed_at = [0.0] * len(self.channels)
        self._id_prefix = secrets.token_hex(8)
        self._ids = itertools.count(1)

    def pick(self) -> int:
        return min(range(len(self.channels)), key=self._failed_at.__getitem__)

    def report(self, node: int, error: SluiceError) -> None:
        """A node that does not answer comes after those that only miss a leader."""
        if error.code in NODE_FAILED:
            self._failed_at[node] = time.monotonic() + _FAILED_NODE_PENALTY_SECONDS
        elif error.code in ("ServiceUnavailable", "RequestTimeout"):
            self._failed_at[node] = time.monotonic()

    def unary_unary(self, method: str, **codecs: Any) -> Callable[..., Any]:
        return partial(self._call, [channel.unary_unary(method, **codecs) for channel in self.channels])

    def unary_stream(self, method: str, **codecs: Any) -> Callable[..., Any]:
        return partial(self._open, [channel.unary_stream(method, **codecs) for channel in self.channels])

    def stream_stream(self, method: str, **codecs: Any) -> Callable[..., Any]:
        return partial(self._open, [channel.stream_stream(method, **codecs) for channel in self.channels])

    def _open(self, methods: list[Any], request: Any, timeout: float | None = None) -> Any:
        node = self.pick()
        call = methods[node](request, timeout=timeout, metadata=self.headers)
        call.add_done_callback(lambda ended: None if ended.cancelled() else self.report(node, convert(ended)))
        return call

    def _call(self, methods: list[Any], request: Any, timeout: float | None = None) -> Any:
        if getattr(request, "request_id", None) == "":
            request = copy.copy(request)
            request.request_id = f"{self._id_prefix}-{next(self._ids)}"
        wait = 0
        if hasattr(request, "wait_time_seconds"):
            wait = max(0, request.wait_time_seconds) if request.HasField("wait_time_seconds") else 20
        deadline = time.monotonic() + min(_RETRY_SECONDS_MAX, timeout or self.timeout + wait)
        patience = SILENCE_SECONDS
        for attempt in itertools.count():
            node = self.pick()
            try:
                left = deadline - time.monotonic()
                return methods[node](request, timeout=min(left, wait + patience), metadata=self.headers)
            except grpc.RpcError as cause:
                error = convert(cause)
            self.report(node, error)
            pause = pause_seconds(attempt)
            if not error.temporary or time.monotonic() + pause >= deadline:
                raise error
            if error.code in ("DEADLINE_EXCEEDED", "RequestTimeout"):
                patience *= 1.5  # the call may simply be slow
            time.sleep(pause)
