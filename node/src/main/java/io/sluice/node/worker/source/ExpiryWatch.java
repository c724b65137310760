package io.sluice.node.worker.source;

import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.stream.group.RecordRanges;
import io.sluice.node.model.Limits;
import io.sluice.node.model.stream.ShardPosition;
import io.sluice.node.worker.pipe.ExpiredRecords;
import io.sluice.node.worker.pipe.PipeContext;
import io.sluice.node.worker.pipe.ShardFollower;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Counts the records of one shard that expire while no read would tell: the pipe is paused or blocked, or nothing is
 * left. It asks the shard's leader at once, and again when a record can have expired. It also finishes a closed shard
 * that has nothing left, so that its children are counted in their turn. Confined to the pipe's executor.
 */
final class ExpiryWatch {
    private static final long RETENTION_MILLIS_MIN = TimeUnit.HOURS.toMillis(Limits.RETENTION_HOURS_MIN);
    private static final long PAUSE_MILLIS_MIN = 10_000;

    private final PipeContext context;
    private final ShardFollower.Shard shard;
    private final RecordRanges ranges;
    private final ExpiredRecords records;
    private final Reader reader;
    private long dueMillis;

    /** The reader of the watched shard. */
    interface Reader {
        /** All records before this number are gone, and the shard is open. */
        void skipTo(long next);

        /** Whether a batch is on its way, which the records of a child shard must not overtake. */
        boolean isBusy();
    }

    ExpiryWatch(PipeContext context, ShardFollower.Shard shard, Reader reader) {
        this.context = context;
        this.shard = shard;
        this.reader = reader;
        this.ranges = new RecordRanges(context.services(), context.source());
        this.records = new ExpiredRecords(context.health()::expired);
    }

    ExpiredRecords records() {
        return records;
    }

    void tick() {
        if (context.nowMillis() >= dueMillis) {
            check(false);
        }
    }

    /** A read has found the shard's end, and no record. Finishes the shard if its leader agrees. */
    void checkEnd() {
        check(true);
    }

    private void check(boolean endWasRead) {
        long nowMillis = context.nowMillis();
        dueMillis = nowMillis + PAUSE_MILLIS_MIN;
        var unused = ranges.placement(shard.index())
                .thenCompose(placement -> placement
                        .map(found -> askLeader(endWasRead || found.closedMillis() < Long.MAX_VALUE, nowMillis))
                        .orElseGet(() -> CompletableFuture.runAsync(() -> finish(shard.next()), context.serial())));
    }

    /** {@code closed} must be known before the question, or a record could arrive after the answer. */
    private CompletableFuture<Void> askLeader(boolean closed, long askedMillis) {
        return ranges.lag(new ShardPosition(shard.index(), records.next()))
                .thenAcceptAsync(left -> count(left, closed, askedMillis), context.serial());
    }

    private void count(StreamReply.Lag left, boolean closed, long askedMillis) {
        if (!shard.isHeld()) {
            return;
        }
        records.goneBefore(left.first());
        if (left.records() == 0 && closed) {
            finish(left.first());
            return;
        }
        dueMillis = Math.max(dueMillis, askedMillis + RETENTION_MILLIS_MIN - left.ageMillis());
        if (left.records() == 0) {
            reader.skipTo(left.first());
        }
    }

    private void finish(long end) {
        if (!reader.isBusy()) {
            shard.finishAt(end);
        }
    }
}
