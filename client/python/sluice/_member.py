import logging
import queue
import secrets
import threading
import time
from collections.abc import Callable, Generator, Iterator
from contextlib import closing, suppress
from typing import Any, TypeAlias

import grpc

from ._client import Client
from ._errors import SluiceError, convert
from ._failover import SILENCE_SECONDS, pause_seconds
from .api.v1.consume_stream_pb2 import ConsumeStreamRequest as Request
from .api.v1.consume_stream_pb2 import ConsumeStreamResponse, GroupHeartbeat, GroupJoin, ShardCheckpoint, ShardRecords
from .api.v1.consumer_group_pb2_grpc import ConsumerGroupServiceStub

Batch: TypeAlias = ShardRecords

_log = logging.getLogger("sluice")
_HEARTBEAT_SECONDS = 0.5


class _Session:
    """One call to one node. It reads one response ahead, so the node holds back the rest."""

    def __init__(self, channel: grpc.Channel, headers: tuple[tuple[str, str], ...], join: GroupJoin) -> None:
        self.requests: queue.SimpleQueue[Request] = queue.SimpleQueue()
        self.requests.put(Request(join=join))
        self._responses: queue.Queue[ConsumeStreamResponse | SluiceError] = queue.Queue(1)
        self._closed = False
        self._call = ConsumerGroupServiceStub(channel).ConsumeStream(self._with_heartbeats(), metadata=headers)
        threading.Thread(target=self._read, daemon=True).start()

    def receive(self) -> ConsumeStreamResponse:
        try:
            response = self._responses.get(timeout=SILENCE_SECONDS)
        except queue.Empty:
            response = SluiceError("DEADLINE_EXCEEDED", "the node sends no heartbeats")
        if isinstance(response, SluiceError):
            raise response
        return response

    def close(self) -> None:
        self._closed = True
        self._call.cancel()

    def _with_heartbeats(self) -> Iterator[Request]:
        while not self._closed:
            try:
                yield self.requests.get(timeout=_HEARTBEAT_SECONDS)
            except queue.Empty:
                yield Request(heartbeat=GroupHeartbeat())

    def _read(self) -> None:
        try:
            for response in self._call:
                self._offer(response)
            self._offer(SluiceError("UNAVAILABLE", "the node has ended the call"))
        except grpc.RpcError as cause:
            self._offer(convert(cause))

    def _offer(self, response: ConsumeStreamResponse | SluiceError) -> None:
        while not self._closed:
            with suppress(queue.Full):
                return self._responses.put(response, timeout=_HEARTBEAT_SECONDS)


class GroupMember:
    """Iterates over the batches of the shards that a consumer group gives it.

    A batch is checkpointed when the loop asks for the next, so one that raises or breaks comes again. `join` has the
    further fields of `GroupJoin`, such as `member_name`. `on_checkpoint` hears of each checkpoint that is stored.
    """

    def __init__(
        self,
        client: Client,
        stream: str,
        group: str,
        *,
        on_checkpoint: Callable[[ShardCheckpoint], object] = lambda checkpoint: None,
        **join: Any,
    ) -> None:
        self._failover = client._failover
        self._join = GroupJoin(stream_name=stream, group_name=group, **join)
        self._join.member_name = self._join.member_name or f"python-{secrets.token_hex(6)}"
        self._on_checkpoint = on_checkpoint
        self._stopped = False
        self._failures = 0

    def stop(self) -> None:
        """Ends the iteration once the current batch is checkpointed. Also for signal handlers."""
        self._stopped = True

    def __iter__(self) -> Generator[Batch, None, None]:
        while not self._stopped:
            node = self._failover.pick()
            try:
                with closing(_Session(self._failover.channels[node], self._failover.headers, self._join)) as session:
                    yield from self._batches(session)
            except SluiceError as error:
                if not error.temporary:
                    raise
                _log.warning("joining %s again: %s", self._join.group_name, error)
                self._failover.report(node, error)
                self._failures += 1
                time.sleep(pause_seconds(self._failures))

    def _batches(self, session: _Session) -> Iterator[Batch]:
        owned: dict[str, int] = {}
        unanswered = 0
        while unanswered or not self._stopped:
            response = session.receive()
            self._failures = 0
            match response.WhichOneof("step"):
                case "assigned":
                    owned[response.assigned.shard_id] = response.assigned.fencing_number
                    session.requests.put(Request(poll=response.assigned))
                case "stalled":
                    _log.warning("cannot read a shard, will retry: %s", response.stalled.reason)
                case "lost":
                    owned.pop(response.lost.shard_id, None)
                case "revoking" if owned.pop(response.revoking.shard_id, None):
                    session.requests.put(Request(checkpoint=ShardCheckpoint(lease=response.revoking, release=True)))
                    unanswered += 1
                case "checkpointed":
                    unanswered -= 1
                    if not response.checkpointed.fenced:
                        self._on_checkpoint(response.checkpointed.checkpoint)
                case "records" if not self._stopped:
                    batch = response.records
                    if owned.get(batch.lease.shard_id) != batch.lease.fencing_number:
                        continue
                    done = ShardCheckpoint(lease=batch.lease, end_of_shard=batch.end_of_shard)
                    if batch.records:
                        done.sequence_number = batch.records[-1].sequence_number
                        yield batch
                    session.requests.put(Request(checkpoint=done))
                    unanswered += 1
                    if batch.end_of_shard:
                        del owned[batch.lease.shard_id]
                    else:
                        session.requests.put(Request(poll=batch.lease))
