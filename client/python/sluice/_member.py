import logging
import os
import secrets
import time
from collections.abc import Callable, Generator
from contextlib import closing
from typing import TypeAlias, TypedDict, Unpack

from ._client import Client
from ._errors import SluiceError
from ._failover import pause_seconds
from ._group_session import GroupSession
from ._stream import Patience
from .api.v1.consume_stream_pb2 import GroupJoin, ShardCheckpoint, ShardRecords
from .api.v1.stream_consumers_pb2 import StartingPosition
from .api.v1.stream_types_pb2 import ShardRecord

Batch: TypeAlias = ShardRecords

_log = logging.getLogger("sluice")


class JoinFields(TypedDict, total=False):
    """The further fields of `GroupJoin`."""

    member_name: str
    starting_position: StartingPosition | None
    timeout_seconds: int
    max_records: int
    dead_letter_queue: str


class GroupMember:
    """Iterates over the batches of the shards that a consumer group gives it.

    A batch is checkpointed when the loop asks for the next, so one that raises or breaks comes again. `on_checkpoint`
    hears of each checkpoint that is stored.
    """

    def __init__(
        self,
        client: Client,
        stream: str,
        group: str,
        *,
        on_checkpoint: Callable[[ShardCheckpoint], object] = lambda checkpoint: None,
        **join: Unpack[JoinFields],
    ) -> None:
        self._failover = client._failover
        self._join = GroupJoin(stream_name=stream, group_name=group, **join)
        self._on_checkpoint = on_checkpoint
        self._name = secrets.token_hex(6)
        self._session: GroupSession | None = None
        self._stopped = False

    def stop(self) -> None:
        """Ends the iteration once the current batch is checkpointed. Also for signal handlers."""
        self._stopped = True

    @property
    def lease_lost(self) -> bool:
        """Whether the shard of the current batch was taken away, so that another member processes it again."""
        return self._session is not None and self._session.lease_lost

    def dead_letter(self, record: ShardRecord, reason: str) -> None:
        """Sends a record of the current batch to the `dead_letter_queue`, when that batch is checkpointed."""
        if not self._join.dead_letter_queue:
            raise ValueError("this member has no dead_letter_queue")
        if self._session is None:
            raise ValueError("the record is not of the current batch")
        self._session.dead_letter(record, reason)

    def __iter__(self) -> Generator[Batch, None, None]:
        return self._batches(lambda: self._stopped)

    def _batches(self, is_stopped: Callable[[], bool]) -> Generator[Batch, None, None]:
        join = GroupJoin(member_name=f"python-{os.getpid()}-{self._name}")  # unique also after a fork
        join.MergeFrom(self._join)
        patience, failures = Patience(), 0
        while not is_stopped():
            session = self._session = GroupSession(self._failover, join, patience, self._on_checkpoint)
            try:
                with closing(session):
                    yield from session.batches(is_stopped)
            except SluiceError as error:
                if not error.temporary:
                    raise
                _log.warning("joining %s again: %s", join.group_name, error)
                failures = 1 if session.heard else failures + 1
                time.sleep(pause_seconds(failures))
