package io.sluice.node.edge.stream.group;

import io.sluice.api.v1.Lease;
import io.sluice.api.v1.ShardCheckpoint;
import io.sluice.api.v1.ShardRecords;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.api.stream.ShardIds;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.Reply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.ShardLease;
import io.sluice.node.model.stream.ShardPosition;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** A shard under one lease, as the serving node sees it. Confined to its session. */
final class OwnedShard {
    private final int index;
    private final Lease lease;
    private final long first;
    private final long cursorId;
    private final Optional<BatchPlan> inheritedPlan;
    private long next;
    private boolean polled;
    private boolean endSent;
    private boolean released;
    private OptionalLong stallToldNanos = OptionalLong.empty();
    private OptionalLong revokedMillis = OptionalLong.empty();
    private CompletableFuture<Reply> checkpoints = CompletableFuture.completedFuture(Reply.Done.DONE);

    OwnedShard(ShardLease stored) {
        this.index = stored.shard();
        this.lease = leaseOf(stored);
        this.first = stored.next();
        this.cursorId = stored.cursorId();
        this.next = stored.next();
        this.inheritedPlan = stored.plan();
    }

    static Lease leaseOf(ShardLease stored) {
        return Lease.newBuilder()
                .setShardId(ShardIds.of(stored.shard()))
                .setFencingNumber(stored.fencingNumber())
                .build();
    }

    Lease lease() {
        return lease;
    }

    Optional<BatchPlan> inheritedPlan() {
        return inheritedPlan;
    }

    Pipe.Cursor cursor(long groupId) {
        return new Pipe.Cursor(cursorId == 0 ? groupId : cursorId, index);
    }

    ShardPosition position() {
        return new ShardPosition(index, next);
    }

    /** Whether this poll starts a read. */
    boolean poll() {
        boolean starts = !polled && !endSent;
        polled = true;
        return starts;
    }

    boolean takesRecords() {
        return !released && revokedMillis.isEmpty();
    }

    void sent(ShardRecords batch) {
        polled = false;
        endSent = batch.getEndOfShard();
        if (batch.getRecordsCount() > 0) {
            next = SequenceNumber.of(batch.getRecords(batch.getRecordsCount() - 1))
                            .number()
                    + 1;
        }
    }

    /** Sends again from this record on. */
    void rewind(long number) {
        next = number;
        endSent = false;
    }

    /** As if all records were sent, the last of which is before this number. */
    void skipToEnd(long end) {
        next = end;
        endSent = true;
    }

    /** Notes that the next record cannot be read. Returns whether it is time to tell the member. */
    boolean stall(long nowNanos, long intervalNanos) {
        boolean due = stallToldNanos.isEmpty() || nowNanos - stallToldNanos.getAsLong() > intervalNanos;
        if (due) {
            stallToldNanos = OptionalLong.of(nowNanos);
        }
        return due;
    }

    /** Returns whether it was stalled. */
    boolean endStall() {
        boolean stalled = stallToldNanos.isPresent();
        stallToldNanos = OptionalLong.empty();
        return stalled;
    }

    void revoke(long nowMillis) {
        revokedMillis = OptionalLong.of(nowMillis);
    }

    boolean isHeldSinceRevoked(long millis) {
        return !released && revokedMillis.orElse(Long.MAX_VALUE) <= millis;
    }

    /** Whether it was held until now. */
    boolean release() {
        boolean held = !released;
        released = true;
        return held;
    }

    boolean isReleased() {
        return released;
    }

    /** The position after a checkpoint. Throws if it would skip records that were not sent. */
    ShardPosition after(ShardCheckpoint checkpoint, ResourceId stream) {
        String sequence = checkpoint.getSequenceNumber();
        StreamErrors.require(
                endSent || !checkpoint.getEndOfShard(), "The end of " + lease.getShardId() + " has not been sent.");
        StreamErrors.require(
                checkpoint.getFailure().isEmpty() || !sequence.isEmpty(),
                "A failure needs the sequence number of its record.");
        long given = sequence.isEmpty()
                ? first
                : 1
                        + SequenceNumber.parse(sequence)
                                .filter(one -> one.stream().equals(stream)
                                        && one.shard() == index
                                        && one.number() >= first
                                        && one.number() < next)
                                .orElseThrow(() -> StreamErrors.invalid(
                                        "The checkpoint is not a record that was sent under this lease of "
                                                + lease.getShardId() + "."))
                                .number();
        return new ShardPosition(index, checkpoint.getEndOfShard() ? next : given);
    }

    /** Runs after the earlier checkpoints, and only if they succeeded: none may overtake a dead letter. */
    CompletableFuture<Reply> inOrder(Supplier<CompletableFuture<Reply>> checkpoint, Executor executor) {
        checkpoints = checkpoints.thenComposeAsync(
                last -> last instanceof Reply.Rejected ? CompletableFuture.completedFuture(last) : checkpoint.get(),
                executor);
        return checkpoints;
    }
}
