"""Carries W3C trace context in the form of AWS's trace header, which is no part of a message's content."""

import functools
import importlib
import re
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from urllib.parse import unquote

from .api.v1.queue_pb2 import Message

HEADER = "AWSTraceHeader"

_STATE = ";TraceState="
_STATE_CHARS_MAX = 512
_IDS = re.compile("(?=.*Root=1-([0-9a-f]{8})-([0-9a-f]{24}))(?=.*Parent=([0-9a-f]{16}))")


@functools.cache
def _propagator() -> Any:
    try:
        return importlib.import_module("opentelemetry.trace.propagation.tracecontext").TraceContextTextMapPropagator()
    except ImportError:
        return None


def current_header() -> str:
    """Empty outside a trace, and without OpenTelemetry."""
    fields: dict[str, str] = {}
    if _propagator():
        _propagator().inject(fields)
    if not fields:
        return ""
    _, trace, span, flags = fields["traceparent"].split("-")
    # Readers of the header split it at these characters.
    state = fields.get("tracestate", "").replace("%", "%25").replace("=", "%3D").replace(";", "%3B")
    header = f"Root=1-{trace[:8]}-{trace[8:]};Parent={span};Sampled={int(flags, 16) % 2}"
    return header + _STATE + state if 0 < len(state) <= _STATE_CHARS_MAX else header


@contextmanager
def trace_of(message: Message) -> Iterator[None]:
    header = message.attributes.get(HEADER, "")
    ids = _IDS.match(header)
    if not ids or not _propagator():
        yield
        return
    parent = f"00-{ids[1]}{ids[2]}-{ids[3]}-0{int('Sampled=1' in header)}"
    context = importlib.import_module("opentelemetry.context")
    state = unquote(header.partition(_STATE)[2])
    token = context.attach(_propagator().extract({"traceparent": parent, "tracestate": state}))
    try:
        yield
    finally:
        context.detach(token)
