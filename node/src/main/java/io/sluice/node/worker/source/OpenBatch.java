package io.sluice.node.worker.source;

import io.sluice.api.v1.ShardRecord;
import io.sluice.node.edge.stream.shard.SequenceNumber;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.worker.pipe.PlanSink;
import java.util.List;

/** The consecutive records of one shard that are counted for its next plan. It keeps none of them. */
final class OpenBatch {
    private final PlanSink.BatchCounter counter;

    /** It has the records from {@code first} to before {@code end}. Both are 0 before the shard's oldest record. */
    private long first;

    private long end;
    private long oldestMillis;

    /** How far the oldest record's log time was ahead of the clock, as it is after clocks were set back. */
    private long aheadMillis;

    OpenBatch(long next, PlanSink.BatchCounter counter) {
        this.counter = counter;
        this.first = next;
        this.end = next;
    }

    long first() {
        return first;
    }

    long end() {
        return end;
    }

    long oldestMillis() {
        return oldestMillis;
    }

    boolean isEmpty() {
        return first == end;
    }

    /** Returns how many of these consecutive records belong to the batch. An empty batch begins at the first. */
    int add(List<ShardRecord> records, long nowMillis) {
        if (records.isEmpty()) {
            return 0;
        }
        long number = SequenceNumber.of(records.get(0)).number();
        if (isEmpty()) {
            first = number;
            end = number;
            oldestMillis = records.get(0).getApproximateArrivalTimestamp();
            aheadMillis = Math.max(0, oldestMillis - nowMillis);
        }
        int counted =
                number == end ? (int) records.stream().takeWhile(counter::add).count() : 0;
        end += counted;
        return counted;
    }

    boolean isDue(long nowMillis) {
        return !isEmpty() && nowMillis + aheadMillis >= counter.dueMillis();
    }

    BatchPlan plan(long version, String id) {
        return new BatchPlan(first, end, counter.bytes(), oldestMillis, version, id);
    }
}
