import threading

from ._fork import reset_after_fork


class UnfinishedSends:
    """Counts the messages in all producers of a client, so that closing the client drops none of them. Thread-safe."""

    def __init__(self) -> None:
        self._closing = False
        self._after_fork()
        reset_after_fork(self)

    def _after_fork(self) -> None:
        self._changed = threading.Condition()
        self._count = 0
        self._failure: Exception | None = None

    def add(self) -> None:
        with self._changed:
            if self._closing:
                raise ValueError("the client is closed")
            self._count += 1

    def finish(self, count: int, failure: Exception | None) -> None:
        """Call it before the results are set, so that closing does not report a failure that its caller has seen."""
        with self._changed:
            self._count -= count
            if self._closing:
                self._failure = self._failure or failure
                self._changed.notify_all()

    def close(self) -> None:
        """Refuses further messages, waits for the others, and raises if one of them fails. Each has a deadline."""
        with self._changed:
            self._closing = True
            self._changed.wait_for(lambda: not self._count)
            failure, self._failure = self._failure, None
        if failure:
            raise failure
