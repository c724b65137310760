import logging
import threading
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import FIRST_EXCEPTION, ThreadPoolExecutor, wait
from contextlib import contextmanager

from ._client import Client
from ._errors import SluiceError
from .api.v1 import queue_pb2 as api

_log = logging.getLogger("sluice")
_POLL_SECONDS = 2


@contextmanager
def _logged(what: str) -> Iterator[None]:
    """A message that cannot be settled comes again when its lease ends."""
    try:
        yield
    except SluiceError as error:
        _log.warning("cannot %s: %s", what, error)


class Worker:
    """Hands the messages of a queue to a function, and keeps them leased while it runs.

    A message is deleted if the function returns. If it raises, the message comes again after `retry_seconds`, and the
    exception shows in its trace and dead letter. Each of `concurrency` threads takes `batch` messages at a time.
    """

    def __init__(
        self,
        client: Client,
        queue: str,
        *,
        concurrency: int = 1,
        batch: int = 10,
        lease_seconds: int = 30,
        retry_seconds: int = 5,
    ) -> None:
        if min(concurrency, batch, lease_seconds) < 1:
            raise ValueError("concurrency, batch and lease_seconds must be at least 1")
        self._queues = client.queues
        self._queue = queue
        self._concurrency = concurrency
        self._batch = batch
        self._lease_seconds = lease_seconds
        self._retry_seconds = retry_seconds
        self._stopped = False

    def run(self, handle: Callable[[api.Message], object]) -> None:
        """Returns after `stop`. Waits for a cluster that is down, and raises what no retry can mend."""
        with ThreadPoolExecutor(self._concurrency, "sluice-worker") as threads:
            try:
                loops = [threads.submit(self._poll, handle) for _ in range(self._concurrency)]
                wait(loops, return_when=FIRST_EXCEPTION)
            finally:
                self.stop()
        for loop in loops:
            loop.result()

    def stop(self) -> None:
        """Lets running functions end, and gives the other messages back. Also for signal handlers."""
        self._stopped = True

    def _poll(self, handle: Callable[[api.Message], object]) -> None:
        request = api.ReceiveMessageRequest(
            queue_url=self._queue,
            max_number_of_messages=self._batch,
            visibility_timeout=self._lease_seconds,
            wait_time_seconds=_POLL_SECONDS,
            message_system_attribute_names=["All"],
            message_attribute_names=["All"],
        )
        while not self._stopped:
            try:
                messages = self._queues.ReceiveMessage(request).messages
            except SluiceError as error:
                if not error.temporary:
                    raise
                _log.warning("cannot receive, will retry: %s", error)
                continue
            if messages:
                self._process(messages, handle)

    def _process(self, messages: Sequence[api.Message], handle: Callable[[api.Message], object]) -> None:
        held = {message.receipt_handle for message in messages}
        done: deque[str] = deque()
        failures: dict[str, str] = {}
        failed_groups = set()
        ended = threading.Event()

        def keep_leases() -> None:
            while not ended.wait(self._lease_seconds / 3):
                held.difference_update(self._delete(done))
                held.difference_update(self._hide(held, self._lease_seconds))

        keeper = threading.Thread(target=keep_leases, daemon=True)
        keeper.start()
        try:
            for message in messages:
                fifo = "SequenceNumber" in message.attributes
                group = message.attributes["MessageGroupId"] if fifo else message.message_id
                if self._stopped or group in failed_groups or message.receipt_handle not in held:
                    failed_groups.add(group)
                    continue
                try:
                    handle(message)
                    done.append(message.receipt_handle)
                except Exception as error:
                    _log.exception("message %s failed", message.message_id)
                    failures[message.receipt_handle] = repr(error)[:256]
                    failed_groups.add(group)
        finally:
            ended.set()
            keeper.join()
            held.difference_update(self._delete(done))
            for receipt, reason in failures.items():
                self._fail(receipt, reason)
            self._hide(held - failures.keys(), 0)

    def _delete(self, done: deque[str]) -> list[str]:
        receipts = [done.popleft() for _ in range(len(done))]
        request = api.DeleteMessageBatchRequest(queue_url=self._queue)
        for index, receipt in enumerate(receipts):
            request.entries.add(id=str(index), receipt_handle=receipt)
        with _logged("delete messages"):
            for failed in self._queues.DeleteMessageBatch(request).failed if receipts else ():
                raise SluiceError(failed.code, failed.message)
        return receipts

    def _hide(self, receipts: set[str], seconds: int) -> list[str]:
        """Returns the receipts whose leases are lost."""
        request = api.ChangeMessageVisibilityBatchRequest(queue_url=self._queue)
        for index, receipt in enumerate(receipts):
            request.entries.add(id=str(index), receipt_handle=receipt, visibility_timeout=seconds)
        if receipts:
            with _logged("change leases"):
                failed = self._queues.ChangeMessageVisibilityBatch(request).failed
                return [request.entries[int(one.id)].receipt_handle for one in failed]
        return []

    def _fail(self, receipt: str, reason: str) -> None:
        request = api.ChangeMessageVisibilityRequest(
            queue_url=self._queue, receipt_handle=receipt, visibility_timeout=self._retry_seconds, reason=reason
        )
        with _logged("report a failure"):
            self._queues.ChangeMessageVisibility(request)
