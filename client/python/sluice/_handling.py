"""The rules of a worker, from the arrival of a message until it is settled. No threads, and no clock of its own."""

import logging
import os
from collections.abc import Callable
from dataclasses import dataclass

from ._delivery import Backlog, Delivery, Stage
from ._settlements import Kind, Sent, Settlements, Step
from .api.v1 import queue_pb2 as api
from .api.v1.queue_messages_pb2 import BatchResultErrorEntry

TICK_SECONDS = 0.1

_log = logging.getLogger("sluice")
_CREDIT_MAX = 10_000
_HELD_PER_HANDLER_FOR_IDLE_ONES = 10
_WAITING_SECONDS_MAX = 2.0
# For each tick; what is left counts the successes of about the last half second.
_SUCCESS_DECAY = 0.8
# So many handlers that ignore their timeout leave their place to others.
_ABANDONED_MAX = 100
_FAILED_REQUESTS_MAX = 5
_SEND_PAUSE_SECONDS_MAX = 2.0
_REASON_CHARS_MAX = 256
# A node hides a message for at most 12 hours from its receive.
_RETRY_SECONDS_MAX = 11 * 3600


@dataclass(frozen=True)
class Options:
    concurrency: int
    batch: int
    lease_seconds: int
    retry_seconds: int
    retry_seconds_max: int | None
    timeout: float | None
    drain_seconds: float
    name: str | None
    default_delay: bool = False
    """Whether a queue's RetryPolicy replaces the retry delay."""

    def __post_init__(self) -> None:
        for name in ("concurrency", "batch", "lease_seconds", "retry_seconds", "retry_seconds_max"):
            number = getattr(self, name)
            if name == "retry_seconds_max":
                number = min(number or 0, _RETRY_SECONDS_MAX)
            if not isinstance(number, int | float) or number % 1 != 0:
                raise TypeError(f"{name} must be a whole number")
            object.__setattr__(self, name, int(number))
        if min(self.concurrency, self.batch, self.lease_seconds) < 1:
            raise ValueError("concurrency, batch and lease_seconds must be at least 1")
        if self.timeout is not None and self.timeout <= 0:
            raise ValueError("timeout must be positive")

    def start(self, queue: str) -> api.ConsumeStart:
        return api.ConsumeStart(
            queue_url=queue,
            visibility_timeout=self.lease_seconds,
            keep_leases=True,
            message_system_attribute_names=["All"],
            message_attribute_names=["All"],
            consumer_name=self.name or f"python-{os.getpid()}",
        )

    def retry_delay(self, message: api.Message) -> int:
        doublings = max(0, min(16, int(message.attributes.get("ApproximateReceiveCount", "1")) - 1))
        doubled = min(self.retry_seconds * (1 << doublings), self.retry_seconds_max or 0)
        return int(min(max(0, self.retry_seconds, doubled), _RETRY_SECONDS_MAX))


class Handling:
    def __init__(self, options: Options, start_handler: Callable[[Delivery], None]) -> None:
        self.settlements = Settlements()
        self.held: dict[Delivery, None] = {}
        self.running = 0
        self._options, self._start_handler = options, start_handler
        self._backlog = Backlog()
        self._waiting = self._abandoned = 0
        self._successes = 0.0
        self._stopped_at: float | None = None
        self._warned_of_denial = self._warned_of_waiting_outputs = False

    def wanted(self, open_credit: int) -> int:
        """Credit to grant: a message for each handler, and as many as they finish in half a second.

        So slow handlers leave messages to other workers, and a message that ends the process takes few with it. An idle
        handler gets credit even so, if what waits is all behind running messages of the same message groups.
        """
        concurrency, batch = self._options.concurrency, self._options.batch
        window = min(concurrency + int(self._successes), concurrency * batch, _CREDIT_MAX)
        room = min(concurrency * max(batch, _HELD_PER_HANDLER_FOR_IDLE_ONES), _CREDIT_MAX)
        unfinished = self._waiting + self._busy()
        idle = min(concurrency - self._busy() - self._backlog.ready(), room - unfinished)
        wanted = min(max(window - unfinished, idle), 2 * room - len(self.held)) - open_credit
        is_worthwhile = wanted >= window // 4 or idle > open_credit
        return max(0, wanted) if is_worthwhile and self._stopped_at is None else 0

    def receive(self, message: api.Message, now: float) -> None:
        delivery = Delivery(message, now, self._options.lease_seconds)
        self.held[delivery] = None
        if self._stopped_at is not None or self._backlog.may_overtake(delivery):
            self._settle(delivery, Step(Kind.UNSEEN))
        else:
            self._waiting += 1
            self._backlog.add(delivery)

    def dispatch(self, now: float) -> None:
        while self._busy() < self._options.concurrency and (delivery := self._backlog.take()):
            delivery._stage, delivery._since = Stage.RUNNING, now
            self._waiting -= 1
            self.running += 1
            self._start_handler(delivery)

    def finish(self, delivery: Delivery, failure: str | None, seen: bool = True, rejected: bool = False) -> None:
        """A handler has ended. One that returns after it was cancelled may have left its work unfinished."""
        if delivery._stage is not Stage.RUNNING:
            self._abandoned -= 1
            return
        self.running -= 1
        if failure is None and delivery.cancel_reason:
            failure = f"{delivery.cancel_reason}: the handler was cancelled"
        if failure is not None:
            self._give_back(delivery)
            release = self._release(delivery, failure, rejected and not delivery.cancel_reason)
            self._settle(delivery, release if seen else Step(Kind.UNSEEN))
        elif delivery._outputs.all:
            delivery._stage = Stage.SENDING
            self.settlements.add(Step(Kind.SEND), delivery)
            return
        else:
            self._successes += 1
            self._settle(delivery, Step(Kind.ACKNOWLEDGE))
        self._backlog.finish(delivery)

    def answered(self, sent: Sent, outcome: api.ConsumeOutcome, now: float) -> None:
        failures = {failure.id: failure for failure in outcome.failed}
        if sent.step.kind is Kind.SEND:
            for delivery in sent.deliveries:
                self._outputs_answered(delivery, failures.get(delivery.message.receipt_handle), now)
            return
        if outcome.failed and outcome.failed[0].code.startswith("AccessDenied") and not self._warned_of_denial:
            self._warned_of_denial = True
            _log.warning("cannot extend leases or delay retries: %s", outcome.failed[0].message)
        for delivery in sent.deliveries:
            failure = failures.get(delivery.message.receipt_handle) if failures else None
            if sent.step.kind is Kind.EXTEND:
                # Without the permission to extend it, a lease simply runs out.
                delivery._extending = failure is not None and failure.code.startswith("AccessDenied")
                if failure is None:
                    delivery._lease_end = sent.at + sent.step.seconds
                elif failure.sender_fault and not delivery._extending:
                    self._lose(delivery)
            elif failure and not failure.sender_fault and delivery._failed_requests < _FAILED_REQUESTS_MAX:
                delivery._failed_requests += 1
                self.settlements.add(sent.step, delivery)
            else:
                if failure and sent.step.kind is Kind.ACKNOWLEDGE:
                    _log.warning("cannot delete message %s: %s", delivery.message.message_id, failure.message)
                self._forget(delivery)

    def tick(self, now: float) -> None:
        self._successes *= _SUCCESS_DECAY
        for delivery in list(self.held):
            if delivery._stage is Stage.RUNNING:
                self._watch_handler(delivery, now)
            elif delivery._send_again_at is not None and now >= delivery._send_again_at:
                delivery._send_again_at = None
                self.settlements.add(Step(Kind.SEND), delivery)
            elif now - delivery._since > _WAITING_SECONDS_MAX:
                self._give_back_if_waiting(delivery)
            if delivery._stage is not Stage.SETTLING and not delivery._lost:
                self._keep_lease(delivery, now)

    def stream_ended(self) -> None:
        """Waiting messages are given up. The others keep their leases."""
        self.settlements.stream_ended()
        for delivery in list(self.held):
            self._give_back_if_waiting(delivery)

    def stop(self, now: float) -> None:
        if self._stopped_at is None:
            self._stopped_at = now
            for delivery in list(self.held):
                self._give_back_if_waiting(delivery)

    def cancel_handlers(self) -> None:
        for delivery in self.held:
            if delivery._stage is Stage.RUNNING:
                delivery._cancel("stop")

    def _outputs_answered(self, delivery: Delivery, failure: BatchResultErrorEntry | None, now: float) -> None:
        if failure and not failure.sender_fault:
            if not self._warned_of_waiting_outputs:
                self._warned_of_waiting_outputs = True
                _log.warning("outputs wait, and are sent again: %s", failure.message)
            pause = TICK_SECONDS * (1 << min(delivery._failed_sends, 16))
            delivery._send_again_at = now + min(pause, _SEND_PAUSE_SECONDS_MAX)
            delivery._failed_sends += 1
            return
        delivery._stage = Stage.SETTLING
        if failure is None:
            self._warned_of_waiting_outputs = False
            self._successes += 1
            self._forget(delivery)
        elif failure.code.endswith("MessageNotInflight"):
            # Another consumer has or had the message, or an earlier request whose answer was lost has deleted it.
            self._give_back(delivery)
            self._forget(delivery)
        else:
            _log.error("message %s failed: %s", delivery.message.message_id, failure.message)
            self._give_back(delivery)
            self._settle(delivery, self._release(delivery, failure.message, rejected=False))
        self._backlog.finish(delivery)

    def _release(self, delivery: Delivery, reason: str, rejected: bool) -> Step:
        delay = self._options.retry_delay(delivery.message)
        return Step(Kind.RELEASE, delay, reason[:_REASON_CHARS_MAX], rejected, self._options.default_delay)

    def _busy(self) -> int:
        return self.running + max(0, self._abandoned - _ABANDONED_MAX)

    def _watch_handler(self, delivery: Delivery, now: float) -> None:
        timeout = self._options.timeout
        if timeout is not None and now - delivery._since > timeout:
            _log.warning("the handler of message %s did not finish within %s s", delivery.message.message_id, timeout)
            self._abandoned += 1
            self.finish(delivery, f"the handler did not finish within {timeout} s")
            delivery._cancel("timeout")
        elif self._stopped_at is not None and now - self._stopped_at >= self._options.drain_seconds:
            delivery._cancel("stop")

    def _keep_lease(self, delivery: Delivery, now: float) -> None:
        if now >= delivery._lease_end:
            self._lose(delivery)
        elif not delivery._extending and delivery._lease_end - now < self._options.lease_seconds * 2 / 3:
            self._extend(delivery)

    def _extend(self, delivery: Delivery) -> None:
        delivery._extending = True
        self.settlements.add(Step(Kind.EXTEND, self._options.lease_seconds), delivery)

    def _lose(self, delivery: Delivery) -> None:
        if delivery._stage is Stage.SENDING:
            # The answer to its outputs decides. They may be what ended the lease, and need none to be sent once.
            delivery._lost = True
        elif delivery._stage is not Stage.SETTLING:
            delivery._lost = True
            self._give_back(delivery)
            delivery._cancel("lease lost")

    def _give_back_if_waiting(self, delivery: Delivery) -> None:
        if delivery._stage is Stage.WAITING:
            self._give_back(delivery)

    def _give_back(self, delivery: Delivery) -> None:
        for one in self._backlog.remove_waiting(delivery):
            self._waiting -= 1
            self._settle(one, Step(Kind.UNSEEN))

    def _settle(self, delivery: Delivery, step: Step) -> None:
        delivery._stage = Stage.SETTLING
        if step.kind is Kind.ACKNOWLEDGE:
            self.settlements.add(step, delivery)
        elif delivery._lost:
            self._forget(delivery)  # a release would take the message from its new consumer
        else:
            self._backlog.returning(delivery)
            self.settlements.add(step, delivery)

    def _forget(self, delivery: Delivery) -> None:
        del self.held[delivery]
        self._backlog.settled(delivery)
