import threading
import time
from abc import ABC, abstractmethod
from collections import deque
from collections.abc import Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass
from typing import Generic, Self, TypeVar

from google.protobuf.message import Message

from ._client import Client
from ._errors import SluiceError
from ._failover import pause_seconds

Entry = TypeVar("Entry", bound=Message)
Result = TypeVar("Result")

_LANES = 8
_BATCH_BYTES_MAX = 250_000
_ENTRY_OVERHEAD_BYTES = 2_000


@dataclass
class _Waiting(Generic[Entry, Result]):
    entry: Entry
    size: int
    result: Future[Result]


class Producer(ABC, Generic[Entry, Result]):
    """Sends what has gathered while the last call was under way. Each key has one call at a time. Thread-safe."""

    _batch_max = 10

    def __init__(self, client: Client, name: str, *, buffer_bytes: int = 8 << 20) -> None:
        self._client = client
        self._name = name
        self._buffer_bytes = buffer_bytes
        self._used_bytes = 0
        self._count = 0
        self._closed = False
        self._failure: Exception | None = None
        self._lanes: dict[int, deque[_Waiting[Entry, Result]]] = {}
        self._changed = threading.Condition()
        self._threads = ThreadPoolExecutor(_LANES, "sluice-producer")

    def flush(self) -> None:
        """Waits until nothing is buffered, and raises the first failure since the last flush."""
        with self._changed:
            self._changed.wait_for(lambda: not self._lanes)
            failure, self._failure = self._failure, None
        if failure:
            raise failure

    def close(self) -> None:
        with self._changed:
            self._closed = True
        self._threads.shutdown()
        self.flush()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    @abstractmethod
    def _call(self, entries: list[Entry]) -> Sequence[Result | SluiceError]: ...

    def _add(self, entry: Entry, key: str) -> Future[Result]:
        waiting: _Waiting[Entry, Result] = _Waiting(entry, entry.ByteSize(), Future())
        waiting.result.set_running_or_notify_cancel()
        with self._changed:
            self._changed.wait_for(lambda: not self._lanes or self._used_bytes < self._buffer_bytes)
            if self._closed:
                raise RuntimeError("the producer is closed")
            self._used_bytes += waiting.size + _ENTRY_OVERHEAD_BYTES
            lane = (hash(key) if key else self._count // self._batch_max) % _LANES
            self._count += 1
            if lane not in self._lanes:
                self._threads.submit(self._drain, lane)
            self._lanes.setdefault(lane, deque()).append(waiting)
        return waiting.result

    def _drain(self, lane: int) -> None:
        batch: list[_Waiting[Entry, Result]] = []
        while batch := self._next_batch(lane, batch):
            deadline = time.monotonic() + self._client._failover.timeout
            left, attempt = batch, 0
            while left := self._send(left, deadline):
                attempt += 1
                time.sleep(pause_seconds(attempt))

    def _next_batch(self, lane: int, sent: list[_Waiting[Entry, Result]]) -> list[_Waiting[Entry, Result]]:
        with self._changed:
            self._used_bytes -= sum(one.size + _ENTRY_OVERHEAD_BYTES for one in sent)
            self._changed.notify_all()
            queue, size = self._lanes[lane], 0
            batch: list[_Waiting[Entry, Result]] = []
            while queue and len(batch) < self._batch_max and (not batch or size + queue[0].size <= _BATCH_BYTES_MAX):
                size += queue[0].size
                batch.append(queue.popleft())
            if not batch:
                del self._lanes[lane]
            return batch

    def _send(self, batch: list[_Waiting[Entry, Result]], deadline: float) -> list[_Waiting[Entry, Result]]:
        """Returns the entries that were throttled, and so are not stored."""
        try:
            outcomes: Sequence[Result | Exception] = self._call([one.entry for one in batch])
        except Exception as error:
            outcomes, deadline = [error] * len(batch), 0
        throttled = []
        for one, outcome in zip(batch, outcomes, strict=True):
            if not isinstance(outcome, Exception):
                one.result.set_result(outcome)
            elif isinstance(outcome, SluiceError) and outcome.temporary and time.monotonic() < deadline:
                throttled.append(one)
            else:
                self._failure = self._failure or outcome
                one.result.set_exception(outcome)
        return throttled
