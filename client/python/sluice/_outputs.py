"""What a handler sends in the step that deletes its message."""

import threading
from collections.abc import Mapping
from typing import TypedDict

from ._tracing import current_header
from .api.v1.queue_messages_pb2 import MessageAttributeValue
from .api.v1.queue_outputs_pb2 import Output

BYTES_MAX = 1 << 20
"""For a message, and for a request."""

_OUTPUTS_MAX = 10


class _CommonFields(TypedDict, total=False):
    message_attributes: Mapping[str, MessageAttributeValue] | None
    message_deduplication_id: str
    message_group_id: str


class QueueOutputFields(_CommonFields, total=False):
    """The further fields of an `Output` for a queue."""

    delay_seconds: int | None
    time_to_live_seconds: int | None
    priority: int | None


class TopicOutputFields(_CommonFields, total=False):
    """The further fields of an `Output` for a topic."""

    subject: str | None


class Outputs:
    """Those of one delivery. Thread-safe, and constant after `end`."""

    def __init__(self) -> None:
        self.all: list[Output] = []
        self.encoded_bytes = 0
        self._bytes = 0
        self._ended = False
        self._lock = threading.Lock()

    def add(self, output: Output) -> None:
        output.trace_header = output.trace_header or current_header()
        size = _counted_bytes(output)
        with self._lock:
            if self._ended:
                raise RuntimeError("the handler has ended, so this output would not be sent")
            if len(self.all) == _OUTPUTS_MAX:
                raise ValueError(f"a message has at most {_OUTPUTS_MAX} outputs")
            if self._bytes + size > BYTES_MAX:
                raise ValueError(f"the outputs of a message have at most 1 MiB, not {self._bytes + size} bytes")
            self.all.append(output)
            self._bytes += size
            self.encoded_bytes += output.ByteSize()

    def end(self) -> None:
        with self._lock:
            self._ended = True


def _counted_bytes(output: Output) -> int:
    """Body and attributes, as a node counts them."""
    return len(output.message_body.encode()) + sum(
        len((name + value.data_type + value.string_value).encode()) + len(value.binary_value)
        for name, value in output.message_attributes.items()
    )
