"""What a producer remembers of its failures. Not thread-safe."""

import logging
from concurrent.futures import Future
from dataclasses import dataclass, field

from ._errors import SluiceError

_log = logging.getLogger("sluice")
# With more, all keys count as failed.
_FAILED_KEYS_MAX = 100_000


class FailedKeys:
    """The keys that take no further message, because it would overtake a failed one."""

    def __init__(self) -> None:
        self._causes: dict[str, str] = {}
        self._cause_of_all: str | None = None

    def add(self, key: str, cause: Exception) -> None:
        if len(self._causes) >= _FAILED_KEYS_MAX:
            self._cause_of_all = self._cause_of_all or str(cause)
        elif key:
            self._causes.setdefault(key, str(cause))

    def refusal(self, key: str) -> SluiceError | None:
        cause = self._causes.get(key, self._cause_of_all)
        if cause is None:
            return None
        return SluiceError(
            "EarlierMessageFailed", f"{key} takes no message until it is resumed; it failed with {cause}"
        )

    def resume(self, key: str | None) -> None:
        if key is None:
            self._causes, self._cause_of_all = {}, None
        else:
            self._causes.pop(key, None)


@dataclass
class Flush:
    last: int
    """The number of the last message that it waits for."""
    left: int
    failure: Exception | None
    done: Future[None] = field(default_factory=Future)

    def complete(self) -> None:
        if self.failure:
            self.done.set_exception(self.failure)
        else:
            self.done.set_result(None)


class Flushes:
    """Decides when flushes end and which of them fail.

    A flush fails if a message fails that it waits for. It cannot know who has sent a message that failed earlier, so
    such failures are reported once for each message, until a report is followed by a new message.
    """

    def __init__(self) -> None:
        self._waiting: list[Flush] = []
        self._added = self._unfinished = self._reports_left = 0
        self._failure: Exception | None = None
        self._reported = False

    def add(self) -> int:
        """Returns the number of a new message."""
        if self._reported:
            self._reports_left, self._reported = 0, False
        self._added += 1
        self._unfinished += 1
        return self._added

    def begin(self, repeats_report: bool) -> Flush:
        earlier = self._reports_left and (repeats_report or not self._reported)
        flush = Flush(self._added, self._unfinished, self._failure if earlier else None)
        flush.done.set_running_or_notify_cancel()
        self._waiting.append(flush)
        return flush

    def finish(self, number: int, failure: Exception | None) -> None:
        self._unfinished -= 1
        if failure:
            if self._reported or not self._reports_left:
                self._failure, self._reported = failure, False
                _log.warning("a producer cannot send a message: %s", failure)  # the program may never flush
            self._reports_left += 1
        for flush in self._waiting:
            if number <= flush.last:
                flush.left -= 1
                flush.failure = flush.failure or failure

    def take_ended(self) -> list[Flush]:
        ended = [flush for flush in self._waiting if not flush.left]
        self._waiting = [flush for flush in self._waiting if flush.left]
        for flush in ended:
            if flush.failure and self._reports_left:
                self._reports_left -= 1
                self._reported = True
        return ended
