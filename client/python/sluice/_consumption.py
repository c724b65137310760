"""The thread of a worker. It keeps a `Consume` stream open, and all other threads only post events to it."""

import logging
import queue
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future
from contextlib import suppress

from ._delivery import Delivery
from ._errors import Reject, SluiceError
from ._failover import Failover, pause_seconds
from ._handling import TICK_SECONDS, Handling, Options
from ._stream import Patience, Stream
from .api.v1 import queue_pb2 as api
from .api.v1.queue_pb2_grpc import QueueServiceStub

_log = logging.getLogger("sluice")
_PING_TICKS = 20
# After the last handler: enough to leave a silent node.
_SETTLING_SECONDS_MAX = 8.0
_CLOSING_SECONDS_MAX = 2.0
# How a node of 0.4.0 ends a stream that has outputs.
_UNKNOWN_STEP = "A step of the stream has no content."


class Consumption:
    def __init__(
        self,
        failover: Failover,
        queue_url: str,
        options: Options,
        start_handler: Callable[[Delivery], None],
        is_stopped: Callable[[], bool],
    ) -> None:
        self.ended: Future[None] = Future()
        self.ended.set_running_or_notify_cancel()
        self._failover, self._start, self._is_stopped = failover, options.start(queue_url), is_stopped
        self._handling = Handling(options, start_handler)
        self._events: queue.SimpleQueue[Callable[[], None]] = queue.SimpleQueue()
        self._stream: Stream[api.ConsumeRequest, api.ConsumeResponse] | None = None
        self._patience = Patience()
        self._started = self._refused = False
        self._credit = self._failures = self._quiet_ticks = 0
        self._connect_at = self._tick_at = self._handlers_ran_at = 0.0
        self._failure: BaseException | None = None

    def start(self) -> None:
        threading.Thread(target=self._run, name="sluice-worker", daemon=True).start()

    def handled(self, delivery: Delivery, error: BaseException | None) -> None:
        """Thread-safe, like the next two."""
        if error is None:
            return self._events.put(lambda: self._handling.finish(delivery, None))
        if isinstance(error, Reject) and not delivery.cancel_reason:
            why = str(error).encode(errors="replace").decode()
            _log.warning("message %s is rejected: %s", delivery.message.message_id, why)
            return self._events.put(lambda: self._handling.finish(delivery, why, rejected=True))
        if not delivery.cancel_reason:
            _log.error("message %s failed", delivery.message.message_id, exc_info=error)
        reason = f"{delivery.cancel_reason}: " * bool(delivery.cancel_reason) + _describe(error)
        self._events.put(lambda: self._handling.finish(delivery, reason))

    def fail(self, error: BaseException, unhandled: Delivery | None = None) -> None:
        """Stops, and ends with this error."""
        self._failure = self._failure or error
        if unhandled:
            self._events.put(lambda: self._handling.finish(unhandled, "", seen=False))

    def cancel_handlers(self) -> None:
        self._events.put(self._handling.cancel_handlers)

    def _run(self) -> None:
        try:
            while not self._step():
                pass
            self._close()
        except BaseException as error:
            self.fail(error)
        if self._stream:
            self._stream.cancel()
        if self._failure:
            self.ended.set_exception(self._failure)
        else:
            self.ended.set_result(None)

    def _step(self) -> bool:
        """Returns whether the worker is done."""
        self._run_events(self._tick_at)
        now, handling = time.monotonic(), self._handling
        stopping = self._is_stopped() or self._failure is not None
        if stopping:
            handling.stop(now)
        if now >= self._tick_at:
            self._tick_at = now + TICK_SECONDS
            handling.tick(now)
            self._watch_stream()
        if handling.running or not stopping:
            self._handlers_ran_at = now
        elif not handling.held or self._refused or now - self._handlers_ran_at > _SETTLING_SECONDS_MAX:
            return True
        if self._stream is None and not self._refused and now >= self._connect_at:
            self._connect()
        self._send()
        handling.dispatch(now)
        return False

    def _run_events(self, until: float) -> None:
        with suppress(queue.Empty):
            self._events.get(timeout=max(0, until - time.monotonic()))()
            for _ in range(self._events.qsize()):
                self._events.get_nowait()()

    def _connect(self) -> None:
        self._quiet_ticks = 0
        self._credit = self._start.credit = self._handling.wanted(0)
        first = api.ConsumeRequest(start=self._start)
        stream: Stream[api.ConsumeRequest, api.ConsumeResponse] = Stream(self._failover, first)
        try:
            stream.open(
                lambda channel: QueueServiceStub(channel).Consume,
                lambda response: self._events.put(lambda: self._take(stream, response)),
            )
            self._stream = stream
        except Exception as error:
            self._refused = True
            self.fail(error)

    def _send(self) -> None:
        if self._stream and self._started:
            settlements = self._handling.settlements
            was_idle = not settlements.unanswered
            for request in settlements.take_requests():
                self._stream.send(request)
            if was_idle and settlements.unanswered:
                self._quiet_ticks = 0
            if credit := self._handling.wanted(self._credit):
                self._credit += credit
                self._stream.send(api.ConsumeRequest(credit=api.ConsumeCredit(messages=credit)))

    def _watch_stream(self) -> None:
        """Counts ticks and not time, so that a pause of this process is not blamed on the node."""
        self._quiet_ticks += 1
        if self._stream is None:
            return
        if self._started and not self._handling.settlements.unanswered:
            if self._quiet_ticks >= _PING_TICKS:
                self._quiet_ticks = 0
                self._stream.send(self._handling.settlements.ping())
        elif self._quiet_ticks * TICK_SECONDS > self._patience.seconds():
            self._patience.ran_out()
            self._stream_ended(self._stream.abandon())

    def _take(self, stream: object, response: api.ConsumeResponse | SluiceError) -> None:
        if stream is not self._stream:
            return
        self._quiet_ticks = 0
        if isinstance(response, SluiceError):
            self._stream_ended(response)
        elif response.HasField("started"):
            self._started = True
        elif response.HasField("messages"):
            self._credit -= len(response.messages.messages)
            self._failures, now = 0, time.monotonic()
            for message in response.messages.messages:
                self._handling.receive(message, now)
        elif sent := self._handling.settlements.unanswered.pop(response.outcome.tag, None):
            self._failures = 0
            self._handling.answered(sent, response.outcome, time.monotonic())

    def _stream_ended(self, error: SluiceError) -> None:
        self._stream, self._started = None, False
        self._handling.stream_ended()
        self._connect_at = time.monotonic() + pause_seconds(self._failures)
        self._failures += 1
        if error.message == _UNKNOWN_STEP:
            error = SluiceError("UnsupportedOperation", "the node is too old for outputs; upgrade the cluster")
        if not error.temporary:
            self._refused = True
            self.fail(error)
        elif self._failures == 1 and not self._is_stopped():
            _log.warning("consuming %s again: %s", self._start.queue_url, error)

    def _close(self) -> None:
        """Lets the node return the messages that are in transit, before the process can end."""
        stream, until = self._stream, time.monotonic() + _CLOSING_SECONDS_MAX
        if stream is None or self._handling.held:
            return
        while self._stream and not self._started and time.monotonic() < until:
            self._run_events(until)
        if self._started:
            stream.send(api.ConsumeRequest(finish=api.ConsumeFinish()))
        stream.half_close()
        while self._stream and time.monotonic() < until:
            self._run_events(until)


def _describe(error: BaseException) -> str:
    try:
        return repr(error).encode(errors="replace").decode()
    except Exception:
        return type(error).__name__
