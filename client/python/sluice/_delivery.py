"""The messages that a worker holds, and the order in which handlers get them."""

import enum
import threading
from collections import Counter, deque
from collections.abc import Callable
from contextvars import ContextVar
from typing import Unpack

from ._errors import require_text
from ._outputs import Outputs, QueueOutputFields, TopicOutputFields
from .api.v1.queue_outputs_pb2 import Output
from .api.v1.queue_pb2 import Message


class Stage(enum.Enum):
    WAITING = enum.auto()
    RUNNING = enum.auto()
    SENDING = enum.auto()
    """Handled, and being deleted with its outputs. It keeps its lease, and its message group waits."""
    SETTLING = enum.auto()


class Delivery:
    """One receive of a message. Its outputs are sent if, and only if, this receive deletes the message.

    Adding one raises `ValueError` beyond 10 outputs or 1 MiB, and `RuntimeError` after the handler has ended. If the
    cluster refuses one, the handler has failed.
    """

    def __init__(self, message: Message, now: float, lease_seconds: int) -> None:
        message.first_message_id = message.first_message_id or message.message_id
        self.message = message
        self.cancelled = threading.Event()
        """Set when the handler should give up. The message then comes again, even if the handler returns."""
        self.cancel_reason = ""
        """`timeout`, `lease lost` or `stop`."""
        fifo = "SequenceNumber" in message.attributes
        self._group = message.attributes["MessageGroupId"] if fifo else ""
        self._stage, self._since = Stage.WAITING, now
        self._lease_end = now + lease_seconds
        self._extending = self._lost = self._returning = False
        self._failed_requests = self._failed_sends = 0
        self._on_cancel: Callable[[], object] | None = None
        self._outputs = Outputs()
        self._send_again_at: float | None = None

    def send(self, queue: str, body: str, **fields: Unpack[QueueOutputFields]) -> None:
        """Adds an output for a queue, given by its name or URL. Never blocks."""
        require_text(body)
        self._outputs.add(Output(queue_url=queue, message_body=body, **fields))

    def publish(self, topic: str, message: str, **fields: Unpack[TopicOutputFields]) -> None:
        """Adds an output for a topic, given by its name or ARN. Never blocks."""
        require_text(message)
        self._outputs.add(Output(topic_arn=topic, message_body=message, **fields))

    def _cancel(self, reason: str) -> None:
        if not self.cancel_reason:
            self.cancel_reason = reason
            self.cancelled.set()
            if self._on_cancel:
                self._on_cancel()


current: ContextVar[Delivery] = ContextVar("sluice_delivery")


def current_delivery() -> Delivery:
    """The delivery of the handler that calls this. Raises `LookupError` elsewhere."""
    return current.get()


class Backlog:
    """Offers any waiting message to any handler, but only the first of each FIFO message group. Not thread-safe."""

    def __init__(self) -> None:
        self._ready: deque[Delivery] = deque()
        self._groups: dict[str, deque[Delivery]] = {}
        self._returning: Counter[str] = Counter()

    def add(self, delivery: Delivery) -> None:
        if delivery._group:
            line = self._groups.setdefault(delivery._group, deque())
            line.append(delivery)
            if len(line) > 1:
                return
        self._ready.append(delivery)

    def ready(self) -> int:
        return len(self._ready)

    def take(self) -> Delivery | None:
        return self._ready.popleft() if self._ready else None

    def finish(self, delivery: Delivery) -> None:
        """Lets the next message of its message group follow one that was taken."""
        if line := self._groups.get(delivery._group):
            line.popleft()
            if line:
                self._ready.append(line[0])
            else:
                del self._groups[delivery._group]

    def remove_waiting(self, delivery: Delivery) -> list[Delivery]:
        """Removes the message if it waits, and all that wait in its message group."""
        line = self._groups.get(delivery._group) or deque([delivery])
        first = line[0]
        removed = [one for one in line if one._stage is Stage.WAITING]
        if first._stage is Stage.WAITING:
            self._ready.remove(first)
            self._groups.pop(delivery._group, None)
        elif delivery._group:
            self._groups[delivery._group] = deque([first])
        return removed

    def returning(self, delivery: Delivery) -> None:
        if delivery._group:
            delivery._returning = True
            self._returning[delivery._group] += 1

    def settled(self, delivery: Delivery) -> None:
        if delivery._returning:
            self._returning[delivery._group] -= 1
            if not self._returning[delivery._group]:
                del self._returning[delivery._group]

    def may_overtake(self, delivery: Delivery) -> bool:
        """Whether it may have been in transit while an earlier message of its message group was returned."""
        return delivery._group in self._returning
