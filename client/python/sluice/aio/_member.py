import asyncio
from collections.abc import AsyncGenerator, Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Unpack

from .. import _member as blocking
from .._member import Batch, JoinFields
from ..api.v1.consume_stream_pb2 import ShardCheckpoint
from ..api.v1.stream_types_pb2 import ShardRecord
from ._client import Client


class GroupMember:
    """Like `sluice.GroupMember`, for `async for`. `on_checkpoint` is called in the event loop."""

    def __init__(
        self,
        client: Client,
        stream: str,
        group: str,
        *,
        on_checkpoint: Callable[[ShardCheckpoint], object] = lambda checkpoint: None,
        **join: Unpack[JoinFields],
    ) -> None:
        self._on_checkpoint = on_checkpoint
        self._member = blocking.GroupMember(client.blocking, stream, group, **join)

    def stop(self) -> None:
        """Ends the iteration once the current batch is checkpointed."""
        self._member.stop()

    @property
    def lease_lost(self) -> bool:
        """Whether the shard of the current batch was taken away, so that another member processes it again."""
        return self._member.lease_lost

    def dead_letter(self, record: ShardRecord, reason: str) -> None:
        """Sends a record of the current batch to the `dead_letter_queue`, when that batch is checkpointed."""
        self._member.dead_letter(record, reason)

    async def __aiter__(self) -> AsyncGenerator[Batch, None]:
        loop, member, left = asyncio.get_running_loop(), self._member, False
        member._on_checkpoint = lambda checkpoint: loop.call_soon_threadsafe(self._on_checkpoint, checkpoint)
        batches = member._batches(lambda: left or member._stopped)
        thread = ThreadPoolExecutor(1, "sluice-member")
        try:
            while batch := await loop.run_in_executor(thread, next, batches, None):
                yield batch
        finally:
            left = True
            thread.submit(batches.close)
            thread.shutdown(wait=False)
