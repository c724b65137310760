import threading
import time
from abc import ABC, abstractmethod
from collections import deque
from collections.abc import Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass, field
from typing import Self

from google.protobuf.message import Message

from ._client import Client
from ._errors import SluiceError, is_invalid_request
from ._failover import pause_seconds
from ._failures import FailedKeys, Flushes
from ._fork import reset_after_fork

_LANES = 4
_BATCH_BYTES_MAX = 250_000
_ENTRY_OVERHEAD_BYTES = 2_000
# The messages of a batch share a deadline, so theirs must not lie further apart.
_DEADLINE_SPREAD_SECONDS = 1.0


@dataclass(slots=True)
class _Pending[Entry: Message, Result]:
    entry: Entry
    key: str
    size: int
    number: int
    deadline: float
    batch_max: int
    """The size of a batch that begins with it."""
    outcome: Result | Exception | None = None
    result: Future[Result] = field(default_factory=Future)


class Producer[Entry: Message, Result](ABC):
    """Sends what has gathered while the last calls were in flight. Each key has one call at a time.

    Thread-safe. After a fork, the child begins with an empty buffer, and the parent sends what it had.
    """

    _batch_max = 100

    def __init__(self, client: Client, name: str, *, buffer_bytes: int = 8 << 20) -> None:
        self._client = client
        self._name = name
        self._buffer_bytes = buffer_bytes
        self._timeout = client._failover.settings.timeout
        self._closed = False
        self._after_fork()
        reset_after_fork(self)

    def _after_fork(self) -> None:
        self._lock = threading.Lock()
        self._threads = ThreadPoolExecutor(_LANES, "sluice-producer")
        self._lanes: dict[int, deque[_Pending[Entry, Result]]] = {}
        self._filling = 0
        self._used_bytes = 0
        self._room: Future[None] | None = None
        self._failed_keys = FailedKeys()
        self._flushes = Flushes()

    def flush(self) -> None:
        """Waits for all messages so far. Raises if one fails, or has failed and not been reported yet."""
        self._flush(closing=False).result()

    def resume(self, key: str | None = None) -> None:
        """Accepts messages of a failed key again, or of all keys. Send its failed messages again first."""
        with self._lock:
            self._failed_keys.resume(key)

    def close(self) -> None:
        self._flush(closing=True).result()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    @abstractmethod
    def _call(self, entries: list[Entry], timeout: float) -> Sequence[Result | SluiceError]: ...

    def _promises_order(self) -> bool:
        return self._name.endswith(".fifo")

    def _flush(self, closing: bool) -> Future[None]:
        with self._lock:
            if closing:
                self._closed = True
                self._threads.shutdown(wait=False)
            flush = self._flushes.begin(repeats_report=not closing)
        self._finish([])
        return flush.done

    def _add(self, entry: Entry, key: str) -> Future[Result]:
        while room := self._awaited_room():
            room.result()
        return self._add_now(entry, key)

    def _awaited_room(self) -> Future[None] | None:
        """None unless the buffer is full. Each caller can exceed the buffer by one message."""
        with self._lock:
            if not self._used_bytes or self._used_bytes < self._buffer_bytes:
                return None
            if self._room is None:
                self._room = Future()
                self._room.set_running_or_notify_cancel()
            return self._room

    def _add_now(self, entry: Entry, key: str) -> Future[Result]:
        size = entry.ByteSize()
        with self._lock:
            if self._closed:
                raise RuntimeError("the producer is closed")
            refusal = self._failed_keys.refusal(key)
            lane = hash(key) % _LANES if key else self._any_lane()
            if not refusal and lane not in self._lanes:
                self._threads.submit(self._drain, lane)
                self._lanes[lane] = deque()
            self._client._unfinished.add()
            deadline = time.monotonic() + self._timeout
            one: _Pending[Entry, Result] = _Pending(entry, key, size, self._flushes.add(), deadline, 1 << 30, refusal)
            one.result.set_running_or_notify_cancel()
            self._used_bytes += size + _ENTRY_OVERHEAD_BYTES
            if not refusal:
                self._lanes[lane].append(one)
                return one.result
        self._finish([one])
        return one.result

    def _any_lane(self) -> int:
        """Fills one batch after the other, but uses an idle lane at once."""
        if len(self._lanes) < _LANES:
            return next(lane for lane in range(_LANES) if lane not in self._lanes)
        self._filling += 1
        return self._filling // self._batch_max % _LANES

    def _drain(self, lane: int) -> None:
        throttles = 0
        while batch := self._next_batch(lane):
            again = self._send(batch)
            self._finish(self._settle(lane, batch, again))
            throttles = throttles + 1 if again and again[0].outcome else 0
            if throttles:
                time.sleep(pause_seconds(throttles))

    def _next_batch(self, lane: int) -> list[_Pending[Entry, Result]]:
        with self._lock:
            queue = self._lanes[lane]
            if not queue:
                del self._lanes[lane]
                return []
            first = queue.popleft()
            batch, size, count = [first], first.size, min(self._batch_max, first.batch_max)
            while queue and len(batch) < count and queue[0].deadline - first.deadline <= _DEADLINE_SPREAD_SECONDS:
                size += queue[0].size
                if size > _BATCH_BYTES_MAX:
                    break
                batch.append(queue.popleft())
            return batch

    def _send(self, batch: list[_Pending[Entry, Result]]) -> list[_Pending[Entry, Result]]:
        """Sets the outcomes, and returns the messages that are certainly not stored and must be sent again."""
        timeout = max(batch[-1].deadline - time.monotonic(), min(_DEADLINE_SPREAD_SECONDS, self._timeout))
        try:
            for one, outcome in zip(batch, self._call([one.entry for one in batch], timeout), strict=True):
                one.outcome = outcome
        except Exception as error:
            # An invalid batch is sent again in halves, until the message at fault is alone.
            split = len(batch) > 1 and is_invalid_request(error)
            for one in batch:
                one.outcome, one.batch_max = None if split else error, len(batch) // 2
            return batch if split else []
        return [one for one in batch if isinstance(one.outcome, SluiceError) and one.outcome.temporary]

    def _settle(
        self, lane: int, batch: list[_Pending[Entry, Result]], again: list[_Pending[Entry, Result]]
    ) -> list[_Pending[Entry, Result]]:
        """Returns what is finished. A failed key loses its waiting messages now, before anyone can resume it."""
        repeated = {one.number for one in again}
        finished = [one for one in batch if one.number not in repeated]
        failed = [one for one in finished if isinstance(one.outcome, Exception)]
        with self._lock:
            queue, now = self._lanes[lane], time.monotonic()
            queue.extendleft(reversed(again))
            for one in failed:
                self._fail(one)
            for _ in range(len(queue) if failed or (queue and queue[0].deadline <= now) else 0):
                one = queue.popleft()
                if one.deadline <= now or self._failed_keys.refusal(one.key):
                    late = SluiceError("DEADLINE_EXCEEDED", f"the message was not sent within {self._timeout} s")
                    one.outcome = self._failed_keys.refusal(one.key) or one.outcome or late
                    finished.append(self._fail(one))
                else:
                    queue.append(one)
        return finished

    def _fail(self, one: _Pending[Entry, Result]) -> _Pending[Entry, Result]:
        assert isinstance(one.outcome, Exception)
        if self._promises_order():
            # After a temporary error the message may be stored, which a refusal would deny.
            if isinstance(one.outcome, SluiceError) and not one.outcome.temporary:
                one.outcome = self._failed_keys.refusal(one.key) or one.outcome
            self._failed_keys.add(one.key, one.outcome)
        return one

    def _finish(self, finished: list[_Pending[Entry, Result]]) -> None:
        """Frees the buffer first, because callbacks may send, and ends flushes last, when all results are set."""
        with self._lock:
            self._used_bytes -= sum(one.size + _ENTRY_OVERHEAD_BYTES for one in finished)
            room, self._room = self._room, None
        if room:
            room.set_result(None)
        failure = next((one.outcome for one in finished if isinstance(one.outcome, Exception)), None)
        self._client._unfinished.finish(len(finished), failure)
        for one in finished:
            if isinstance(one.outcome, Exception):
                one.result.set_exception(one.outcome)
            else:
                assert one.outcome is not None
                one.result.set_result(one.outcome)
        with self._lock:
            for one in finished:
                self._flushes.finish(one.number, one.outcome if isinstance(one.outcome, Exception) else None)
            ended = self._flushes.take_ended()
        for flush in ended:
            flush.complete()
