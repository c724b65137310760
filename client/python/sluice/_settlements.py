"""The requests of a worker that wait to be sent or answered. They outlast its streams."""

import enum
import itertools
import time
from collections.abc import Iterator
from typing import NamedTuple

from ._delivery import Delivery, Stage
from ._outputs import BYTES_MAX
from .api.v1 import queue_pb2 as api
from .api.v1.queue_outputs_pb2 import ConsumeDeleteAndSend, DeleteAndSendEntry

_RECEIPTS_MAX = 100


class Kind(enum.IntEnum):
    """In the order of sending: the followers of a failed message return before it can be delivered again."""

    UNSEEN = 1
    RELEASE = 2
    EXTEND = 3
    ACKNOWLEDGE = 4
    SEND = 5


class Step(NamedTuple):
    kind: Kind
    seconds: int = 0
    reason: str = ""
    reject: bool = False
    default_delay: bool = False


class Sent(NamedTuple):
    step: Step
    deliveries: list[Delivery]
    at: float


class Settlements:
    def __init__(self) -> None:
        self._unsent: dict[Step, list[Delivery]] = {}
        self._tags = itertools.count(1)
        self.unanswered: dict[int, Sent] = {}

    def add(self, step: Step, delivery: Delivery) -> None:
        self._unsent.setdefault(step, []).append(delivery)

    def take_requests(self) -> Iterator[api.ConsumeRequest]:
        """Deletes gather while an earlier one of their kind is in flight."""
        for step in sorted(self._unsent):
            deliveries = self._unsent[step]
            deletes = step.kind in (Kind.ACKNOWLEDGE, Kind.SEND)
            if deletes and len(deliveries) < _RECEIPTS_MAX and self._is_in_flight(step.kind):
                continue
            del self._unsent[step]
            if step.kind is Kind.EXTEND:  # or it would undo a release, or extend the lease of another consumer
                deliveries = [one for one in deliveries if one._stage is not Stage.SETTLING and not one._lost]
            for some in _batches(step, deliveries):
                yield self._request(step, some)

    def ping(self) -> api.ConsumeRequest:
        """A node answers an empty request at once."""
        return self._request(Step(Kind.EXTEND, 1), [])

    def stream_ended(self) -> None:
        """Repeating a request is harmless, because it names a lease."""
        for sent in self.unanswered.values():
            for delivery in sent.deliveries:
                self.add(sent.step, delivery)
        self.unanswered.clear()
        for step in [step for step in self._unsent if step.kind is Kind.EXTEND]:
            for delivery in self._unsent.pop(step):
                delivery._extending = False

    def _is_in_flight(self, kind: Kind) -> bool:
        return any(sent.step.kind is kind for sent in self.unanswered.values())

    def _request(self, step: Step, deliveries: list[Delivery]) -> api.ConsumeRequest:
        tag, receipts = next(self._tags), [delivery.message.receipt_handle for delivery in deliveries]
        self.unanswered[tag] = Sent(step, deliveries, time.monotonic())
        if step.kind is Kind.ACKNOWLEDGE:
            return api.ConsumeRequest(acknowledge=api.ConsumeAcknowledge(receipt_handles=receipts, tag=tag))
        if step.kind is Kind.SEND:
            entries = [
                DeleteAndSendEntry(receipt_handle=receipt, outputs=delivery._outputs.all)
                for receipt, delivery in zip(receipts, deliveries, strict=True)
            ]
            return api.ConsumeRequest(delete_and_send=ConsumeDeleteAndSend(entries=entries, tag=tag))
        if step.kind is Kind.EXTEND:
            extend = api.ConsumeExtend(receipt_handles=receipts, visibility_timeout=step.seconds, tag=tag)
            return api.ConsumeRequest(extend=extend)
        release = api.ConsumeRelease(receipt_handles=receipts, visibility_timeout=step.seconds, tag=tag)
        release.reason, release.unseen = step.reason, step.kind is Kind.UNSEEN
        release.reject, release.default_delay = step.reject, step.default_delay
        return api.ConsumeRequest(release=release)


def _batches(step: Step, deliveries: list[Delivery]) -> Iterator[list[Delivery]]:
    """A request has up to 100 receipts, or up to 100 outputs of 1 MiB. One message always fits."""
    batch: list[Delivery] = []
    count = size = 0
    for one in deliveries:
        more, larger = (len(one._outputs.all), one._outputs.encoded_bytes) if step.kind is Kind.SEND else (1, 0)
        if batch and (count + more > _RECEIPTS_MAX or size + larger > BYTES_MAX):
            yield batch
            batch, count, size = [], 0, 0
        batch.append(one)
        count, size = count + more, size + larger
    if batch:
        yield batch
