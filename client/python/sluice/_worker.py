import inspect
import queue
import threading
from collections.abc import Callable
from functools import partial
from typing import Protocol

from ._client import Client
from ._consumption import Consumption
from ._delivery import Delivery, current
from ._failover import Failover
from ._handling import Options
from ._tracing import trace_of
from .api.v1.queue_pb2 import Message

_RETRY_SECONDS = 5


class _HasFailover(Protocol):
    _failover: Failover


class BaseWorker[AnyClient: _HasFailover]:
    def __init__(
        self,
        client: AnyClient,
        queue: str,
        *,
        concurrency: int = 1,
        batch: int = 10,
        lease_seconds: int = 30,
        retry_seconds: int | None = None,
        retry_seconds_max: int | None = None,
        timeout: float | None = None,
        drain_seconds: float = 10,
        name: str | None = None,
    ) -> None:
        """
        :param concurrency: handlers that run at once
        :param batch: the most messages that are held for each handler; fewer while handlers are slow
        :param retry_seconds: until a failed message comes again; by default the queue's RetryPolicy, or else 5
        :param retry_seconds_max: lets that delay double with each attempt, up to this
        :param timeout: seconds after which a handler is cancelled and its message has failed
        :param drain_seconds: after `stop`, until running handlers are cancelled
        :param name: shown in traces and dead letters
        """
        self._failover, self._queue = client._failover, queue
        is_default = retry_seconds is None and retry_seconds_max is None
        first_delay = _RETRY_SECONDS if retry_seconds is None else retry_seconds
        self._options = Options(
            concurrency, batch, lease_seconds, first_delay, retry_seconds_max, timeout, drain_seconds, name, is_default
        )
        self._stopped = False

    def stop(self) -> None:
        """Lets running handlers end, and gives the other messages back. Also for signal handlers."""
        self._stopped = True

    def _consumption(self, handle: object, start_handler: Callable[[Delivery], None]) -> Consumption:
        if not callable(handle) or inspect.isgeneratorfunction(handle) or inspect.isasyncgenfunction(handle):
            raise TypeError(f"a handler is a function that does not yield, not {handle!r}")
        return Consumption(self._failover, self._queue, self._options, start_handler, lambda: self._stopped)


class Worker(BaseWorker[Client]):
    """Hands the messages of a queue to a function on threads, and keeps them leased while it runs.

    A message is deleted if the function returns. If it raises, the message comes again, and the exception shows in its
    trace and dead letter. A thread cannot be interrupted, so a long handler watches `current_delivery().cancelled`.
    Once that is set, the message comes again even if the function returns. The function can add outputs to its
    delivery, and can raise `Reject`.
    """

    def run(self, handle: Callable[[Message], object]) -> None:
        """Returns after `stop`. Waits for a cluster that is down, and raises what no retry can mend."""
        if inspect.iscoroutinefunction(handle):
            raise TypeError(_NOT_RUN)
        threads = _DaemonThreads(lambda delivery: _handle(consumption, handle, delivery))
        consumption = self._consumption(handle, threads.submit)
        consumption.start()
        try:
            consumption.ended.result()
        finally:
            self.stop()
            consumption.ended.exception()  # after Ctrl-C, running handlers still end
            threads.close()


_NOT_RUN = "sluice.Worker does not run coroutines or generators; give an async handler to sluice.aio.Worker"


def _handle(consumption: Consumption, handle: Callable[[Message], object], delivery: Delivery) -> Callable[[], None]:
    """Returns what reports the outcome."""
    current.set(delivery)
    try:
        with trace_of(delivery.message):
            result = handle(delivery.message)
    except BaseException as error:
        if not isinstance(error, Exception):
            consumption.fail(error)
        return partial(consumption.handled, delivery, error)
    finally:
        delivery._outputs.end()
    if inspect.iscoroutine(result):
        result.close()
    if inspect.isawaitable(result) or inspect.isgenerator(result) or inspect.isasyncgen(result):
        return partial(consumption.fail, TypeError(_NOT_RUN), unhandled=delivery)
    return partial(consumption.handled, delivery, None)


class _DaemonThreads:
    """A pool that grows on demand. Python would wait at its exit for the threads of a `ThreadPoolExecutor`."""

    def __init__(self, task: Callable[[Delivery], Callable[[], None]]) -> None:
        self._task = task
        self._deliveries: queue.SimpleQueue[Delivery | None] = queue.SimpleQueue()
        self._idle = threading.Semaphore(0)
        self._count = 0

    def submit(self, delivery: Delivery) -> None:
        self._deliveries.put(delivery)
        if not self._idle.acquire(blocking=False):
            self._count += 1
            threading.Thread(target=self._run, name=f"sluice-handler-{self._count}", daemon=True).start()

    def close(self) -> None:
        for _ in range(self._count):
            self._deliveries.put(None)

    def _run(self) -> None:
        while delivery := self._deliveries.get():
            report = self._task(delivery)
            self._idle.release()  # first, or the next message would start another thread
            report()
