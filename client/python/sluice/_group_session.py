import logging
import queue
import time
from collections.abc import Callable, Iterator

from ._errors import SluiceError
from ._failover import SILENCE_SECONDS, Failover
from ._stream import Patience, Stream
from .api.v1.consume_stream_pb2 import ConsumeStreamRequest as Request
from .api.v1.consume_stream_pb2 import ConsumeStreamResponse as Response
from .api.v1.consume_stream_pb2 import GroupHeartbeat, GroupJoin, Lease, ShardCheckpoint, ShardRecords
from .api.v1.consumer_group_pb2_grpc import ConsumerGroupServiceStub
from .api.v1.stream_types_pb2 import ShardRecord

_log = logging.getLogger("sluice")
_BUFFER_BYTES = 64 << 20
_TICK_SECONDS = 0.1
_TIMEOUT_SECONDS_DEFAULT = 3


class GroupSession:
    """One call of a member to one node.

    Each shard has at most one batch here. All that has arrived is read before the next batch is handed out, so that a
    shard which is taken away does not wait behind the batches of the others.
    """

    def __init__(
        self,
        failover: Failover,
        join: GroupJoin,
        patience: Patience,
        on_checkpoint: Callable[[ShardCheckpoint], object],
    ) -> None:
        self.heard = self._ended = False
        self._lost: Lease | None = None
        self._patience, self._on_checkpoint = patience, on_checkpoint
        self._timeout = join.timeout_seconds or _TIMEOUT_SECONDS_DEFAULT
        self._responses: queue.SimpleQueue[Response | SluiceError] = queue.SimpleQueue()
        self._owned: dict[str, int] = {}
        self._ready: dict[str, ShardRecords] = {}
        self._current: ShardRecords | None = None
        self._failures: dict[str, str] = {}
        self._unanswered = 0
        # Each is written by one thread.
        self._received_bytes = self._dropped_bytes = 0
        self._quiet_ticks = 0
        self._closed = False
        self._stream: Stream[Request, Response] = Stream(
            failover, Request(join=join), Request(heartbeat=GroupHeartbeat())
        )
        self._stream.open(lambda channel: ConsumerGroupServiceStub(channel).ConsumeStream, self._deliver)

    @property
    def lease_lost(self) -> bool:
        current = self._current
        return self._ended or (current is not None and current.lease == self._lost)

    def batches(self, is_stopped: Callable[[], bool]) -> Iterator[ShardRecords]:
        while not is_stopped():
            self._read(wait=not self._ready)
            if self._ready and not is_stopped():
                yield from self._process(self._ready.pop(next(iter(self._ready))))
        until = time.monotonic() + SILENCE_SECONDS
        while self._unanswered and time.monotonic() < until:
            self._read(wait=True)

    def dead_letter(self, record: ShardRecord, reason: str) -> None:
        records = self._current.records if self._current else ()
        if all(one.sequence_number != record.sequence_number for one in records):
            raise ValueError("the record is not of the current batch")
        self._failures[record.sequence_number] = reason[:1024].encode(errors="replace").decode() or "failed"

    def close(self) -> None:
        self._closed = True
        self._stream.cancel()

    def _deliver(self, response: Response | SluiceError) -> None:
        """On the stream's thread. While the buffer is full, the node holds back the rest."""
        current = self._current
        if isinstance(response, SluiceError):
            self._ended = True
            return self._responses.put(response)
        if current and response.lost == current.lease:
            self._lost = response.lost
        self.heard, self._quiet_ticks = True, 0
        self._received_bytes += response.records.ByteSize()
        if not response.HasField("heartbeat"):
            self._responses.put(response)
        while self._received_bytes - self._dropped_bytes > _BUFFER_BYTES and not self._closed:
            time.sleep(_TICK_SECONDS)

    def _read(self, wait: bool) -> None:
        try:
            self._take(self._responses.get(wait, _TICK_SECONDS))
            while True:
                self._take(self._responses.get_nowait())
        except queue.Empty:
            self._quiet_ticks += wait  # not time, so that a pause of this process is not blamed on the node
        if self._stream.longest_pause() > self._timeout:
            raise SluiceError("CANCELLED", "this process sent no heartbeats for longer than its timeout")
        if self._quiet_ticks * _TICK_SECONDS > self._patience.seconds():
            self._patience.ran_out()
            raise self._stream.abandon()

    def _take(self, response: Response | SluiceError) -> None:
        if isinstance(response, SluiceError):
            raise response
        match response.WhichOneof("step"):
            case "assigned":
                self._disown(response.assigned.shard_id)
                self._owned[response.assigned.shard_id] = response.assigned.fencing_number
                self._stream.send(Request(poll=response.assigned))
            case "stalled":
                _log.warning("cannot read a shard, will retry: %s", response.stalled.reason)
            case "lost" if self._owns(response.lost):
                self._disown(response.lost.shard_id)
            case "revoking" if self._owns(response.revoking):
                self._disown(response.revoking.shard_id)
                self._checkpoint(ShardCheckpoint(lease=response.revoking, release=True))
            case "checkpointed":
                self._unanswered -= 1
                checkpoint = response.checkpointed.checkpoint
                if not response.checkpointed.fenced:
                    self._on_checkpoint(checkpoint)
                elif self._owns(checkpoint.lease):
                    self._disown(checkpoint.lease.shard_id)
            case "records" if self._owns(response.records.lease):
                self._ready[response.records.lease.shard_id] = response.records
            case "records":
                self._dropped_bytes += response.records.ByteSize()

    def _process(self, batch: ShardRecords) -> Iterator[ShardRecords]:
        self._dropped_bytes += batch.ByteSize()
        done = ShardCheckpoint(lease=batch.lease, end_of_shard=batch.end_of_shard)
        if batch.records:
            done.sequence_number = batch.records[-1].sequence_number
            self._current, self._failures = batch, {}
            yield batch
            lost, self._current = self.lease_lost, None
            if lost:  # the loop may have left the batch unfinished
                return
            for sequence_number, reason in sorted(self._failures.items()):
                self._checkpoint(ShardCheckpoint(lease=done.lease, sequence_number=sequence_number, failure=reason))
        self._checkpoint(done)
        if done.end_of_shard:
            self._disown(done.lease.shard_id)
        else:
            self._stream.send(Request(poll=done.lease))

    def _owns(self, lease: Lease) -> bool:
        return self._owned.get(lease.shard_id) == lease.fencing_number

    def _disown(self, shard: str) -> None:
        self._owned.pop(shard, None)
        if batch := self._ready.pop(shard, None):
            self._dropped_bytes += batch.ByteSize()

    def _checkpoint(self, checkpoint: ShardCheckpoint) -> None:
        self._unanswered += 1
        self._stream.send(Request(checkpoint=checkpoint))
