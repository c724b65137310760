"""Passes W3C trace context in message attributes, where OpenTelemetry is installed."""

import functools
import importlib
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from .api.v1.queue_pb2 import Message, SendMessageBatchRequestEntry
from .api.v1.topic_pb2 import PublishBatchRequestEntry

_ATTRIBUTES_MAX = 10
# Below the smallest default limit, which is that of topics.
_BYTES_MAX = 250_000


@functools.cache
def _propagator() -> Any:
    try:
        return importlib.import_module("opentelemetry.trace.propagation.tracecontext").TraceContextTextMapPropagator()
    except ImportError:
        return None


def add_trace_context(entry: SendMessageBatchRequestEntry | PublishBatchRequestEntry) -> None:
    """Adds nothing that could make the message invalid."""
    fields: dict[str, str] = {}
    if _propagator():
        _propagator().inject(fields)
    if not fields or "traceparent" in entry.message_attributes:
        return
    if len(entry.message_attributes) + len(fields) <= _ATTRIBUTES_MAX and entry.ByteSize() <= _BYTES_MAX:
        for name, value in fields.items():
            entry.message_attributes[name].data_type = "String"
            entry.message_attributes[name].string_value = value


@contextmanager
def trace_of(message: Message) -> Iterator[None]:
    attributes = message.message_attributes
    if "traceparent" not in attributes or not _propagator():
        yield
        return
    context = importlib.import_module("opentelemetry.context")
    token = context.attach(_propagator().extract({name: value.string_value for name, value in attributes.items()}))
    try:
        yield
    finally:
        context.detach(token)
