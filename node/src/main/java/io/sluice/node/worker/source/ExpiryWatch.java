package io.sluice.node.worker.source;

import io.sluice.node.edge.stream.group.RecordRanges;
import io.sluice.node.model.Limits;
import io.sluice.node.model.stream.ShardPosition;
import io.sluice.node.worker.pipe.ExpiredRecords;
import io.sluice.node.worker.pipe.PipeContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Counts the records of one shard that expire while no read would tell: the pipe is paused or blocked, or nothing is
 * left. It asks the shard's leader at once, and again when a record can have expired. Confined to the pipe's executor.
 */
final class ExpiryWatch {
    private static final long RETENTION_MILLIS_MIN = TimeUnit.HOURS.toMillis(Limits.RETENTION_HOURS_MIN);
    private static final long PAUSE_MILLIS_MIN = 10_000;

    private final PipeContext context;
    private final int shard;
    private final RecordRanges ranges;
    private final ExpiredRecords records;
    private final LongConsumer emptied;
    private long dueMillis;

    /** @param emptied is told the shard's next number if all before it are gone */
    ExpiryWatch(PipeContext context, int shard, LongConsumer emptied) {
        this.context = context;
        this.shard = shard;
        this.emptied = emptied;
        this.ranges = new RecordRanges(context.services(), context.source());
        this.records = new ExpiredRecords(
                context.health()::expired,
                () -> context.owner()
                        .map(owner -> ranges.wasComplete(shard, owner.resource().createdMillis()))
                        .orElse(CompletableFuture.completedFuture(false)));
    }

    ExpiredRecords records() {
        return records;
    }

    void tick() {
        if (context.nowMillis() >= dueMillis) {
            check();
        }
    }

    void check() {
        long nowMillis = context.nowMillis();
        dueMillis = nowMillis + PAUSE_MILLIS_MIN;
        var unused = ranges.lag(new ShardPosition(shard, records.next()))
                .thenAcceptAsync(
                        left -> {
                            dueMillis = Math.max(dueMillis, nowMillis + RETENTION_MILLIS_MIN - left.ageMillis());
                            records.goneBefore(left.first());
                            if (left.records() == 0) {
                                emptied.accept(left.first());
                            }
                        },
                        context.serial());
    }
}
