import asyncio
import contextvars
import inspect
from collections.abc import Awaitable, Callable
from contextlib import ExitStack, suppress

from .._consumption import Consumption
from .._delivery import Delivery, current
from .._tracing import trace_of
from .._worker import BaseWorker
from ..api.v1.queue_pb2 import Message
from ._client import Client

_AWAITS_MAX = 100


class _NotAwaitable(TypeError):
    pass


class Worker(BaseWorker[Client]):
    """Hands the messages of a queue to a coroutine function, and keeps them leased while it runs.

    A message is deleted if the function returns. If it raises, the message comes again, and the exception shows in its
    trace and dead letter. Its task is cancelled at a timeout, a lost lease or a stop; `current_delivery()` tells which.
    The message then comes again even if the function returns. The function can add outputs to its delivery, and can
    raise `Reject`.
    """

    async def run(self, handle: Callable[[Message], Awaitable[object]]) -> None:
        """Returns after `stop`. If it is cancelled, so are the handlers, and it still settles their messages."""
        loop = asyncio.get_running_loop()
        callers_context = contextvars.copy_context()
        tasks: set[asyncio.Task[None]] = set()

        def start_task(delivery: Delivery) -> None:
            task = loop.create_task(_handle(handle, delivery), context=callers_context.copy())
            tasks.add(task)
            task.add_done_callback(tasks.discard)
            task.add_done_callback(lambda _: _report(consumption, delivery, task))
            delivery._on_cancel = lambda: loop.call_soon_threadsafe(task.cancel)
            if delivery.cancel_reason:
                task.cancel()

        def start_handler(delivery: Delivery) -> None:
            loop.call_soon_threadsafe(start_task, delivery)

        consumption = self._consumption(handle, start_handler)
        consumption.start()
        try:
            await asyncio.wrap_future(consumption.ended)
        finally:
            self.stop()
            consumption.cancel_handlers()
            with suppress(Exception):
                await asyncio.wrap_future(consumption.ended)


async def _handle(handle: Callable[[Message], Awaitable[object]], delivery: Delivery) -> None:
    current.set(delivery)
    with trace_of(delivery.message), ExitStack() as at_end:
        at_end.callback(delivery._outputs.end)
        result: object = handle(delivery.message)
        if not inspect.isawaitable(result):
            raise _NotAwaitable("sluice.aio.Worker needs an async handler; give a plain function to sluice.Worker")
        # A wrapper may return its work instead of awaiting it. An ORM's row can be awaited too, and gives itself.
        for _ in range(_AWAITS_MAX):
            if not inspect.isawaitable(result):
                break
            awaited, result = result, await result
            if result is awaited:
                break
        if inspect.isgenerator(result) or inspect.isasyncgen(result):
            raise _NotAwaitable("a handler is a function that does not yield")


def _report(consumption: Consumption, delivery: Delivery, task: asyncio.Task[None]) -> None:
    error = asyncio.CancelledError() if task.cancelled() else task.exception()
    if isinstance(error, _NotAwaitable):
        consumption.fail(error, unhandled=delivery)
    else:
        consumption.handled(delivery, error)
