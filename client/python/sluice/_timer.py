import heapq
import itertools
import threading
import time
from collections.abc import Callable

from ._fork import reset_after_fork


class Timer:
    """Runs delayed tasks on one thread, which exists only while there are any. Tasks must not raise."""

    def __init__(self) -> None:
        self._order = itertools.count()
        self._after_fork()
        reset_after_fork(self)

    def _after_fork(self) -> None:
        self._changed = threading.Condition()
        self._tasks: list[tuple[float, int, Callable[[], None]]] = []
        self._running = False

    def later(self, seconds: float, task: Callable[[], None]) -> None:
        with self._changed:
            heapq.heappush(self._tasks, (time.monotonic() + seconds, next(self._order), task))
            self._changed.notify()
            if not self._running:
                self._running = True
                threading.Thread(target=self._run, name="sluice-timer", daemon=True).start()

    def _run(self) -> None:
        while task := self._next():
            task()

    def _next(self) -> Callable[[], None] | None:
        with self._changed:
            while self._tasks and (left := self._tasks[0][0] - time.monotonic()) > 0:
                self._changed.wait(left)
            self._running = bool(self._tasks)
            return heapq.heappop(self._tasks)[2] if self._tasks else None
