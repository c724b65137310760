"""The requests of a worker that wait to be sent or answered. They outlast its streams."""

import enum
import itertools
import time
from collections.abc import Iterator
from typing import NamedTuple

from ._delivery import Delivery, Stage
from .api.v1 import queue_pb2 as api

_RECEIPTS_MAX = 100


class Kind(enum.IntEnum):
    """In the order of sending: the followers of a failed message return before it can be delivered again."""

    UNSEEN = 1
    RELEASE = 2
    EXTEND = 3
    ACKNOWLEDGE = 4


class Step(NamedTuple):
    kind: Kind
    seconds: int = 0
    reason: str = ""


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
        """Acknowledgements gather while an earlier one is in flight."""
        for step in sorted(self._unsent):
            deliveries = self._unsent[step]
            if step.kind is Kind.ACKNOWLEDGE and len(deliveries) < _RECEIPTS_MAX and self._is_acknowledging():
                continue
            del self._unsent[step]
            if step.kind is Kind.EXTEND:  # or it would undo a release, or extend the lease of another consumer
                deliveries = [one for one in deliveries if one._stage is not Stage.SETTLING and not one._lost]
            for start in range(0, len(deliveries), _RECEIPTS_MAX):
                yield self._request(step, deliveries[start : start + _RECEIPTS_MAX])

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

    def _is_acknowledging(self) -> bool:
        return any(sent.step.kind is Kind.ACKNOWLEDGE for sent in self.unanswered.values())

    def _request(self, step: Step, deliveries: list[Delivery]) -> api.ConsumeRequest:
        tag, receipts = next(self._tags), [delivery.message.receipt_handle for delivery in deliveries]
        self.unanswered[tag] = Sent(step, deliveries, time.monotonic())
        if step.kind is Kind.ACKNOWLEDGE:
            return api.ConsumeRequest(acknowledge=api.ConsumeAcknowledge(receipt_handles=receipts, tag=tag))
        if step.kind is Kind.EXTEND:
            extend = api.ConsumeExtend(receipt_handles=receipts, visibility_timeout=step.seconds, tag=tag)
            return api.ConsumeRequest(extend=extend)
        release = api.ConsumeRelease(receipt_handles=receipts, visibility_timeout=step.seconds, tag=tag)
        release.reason, release.unseen = step.reason, step.kind is Kind.UNSEEN
        return api.ConsumeRequest(release=release)
