package io.sluice.node.worker.source;

import com.google.common.base.Suppliers;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.worker.pipe.PlanSink;
import java.util.List;
import java.util.function.Supplier;

/** The consecutive records of one shard that are counted for its next plan. It keeps none of them. */
final class OpenBatch {
    /** Made for the first record, because the rules may change while the batch is empty. */
    private final Supplier<PlanSink.BatchCounter> counter;

    /** It has the records from {@code first} to before {@code end}. Both are 0 before the shard's oldest record. */
    private long first;

    private long end;
    private long oldestMillis;

    /** How far the oldest record's log time was ahead of the clock, as it is after clocks were set back. */
    private long aheadMillis;

    OpenBatch(long next, Supplier<PlanSink.BatchCounter> counters) {
        this.counter = Suppliers.memoize(counters::get);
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
        int counted = number == end
                ? (int) records.stream().takeWhile(counter.get()::add).count()
                : 0;
        end += counted;
        return counted;
    }

    /** @param flushUntilMillis a record that has arrived by then does not wait for the interval */
    boolean isDue(long nowMillis, long flushUntilMillis) {
        return !isEmpty()
                && (oldestMillis - aheadMillis <= flushUntilMillis
                        || nowMillis + aheadMillis >= counter.get().dueMillis());
    }

    BatchPlan plan(long version, String id) {
        return new BatchPlan(
                first,
                end,
                counter.get().bytes(),
                oldestMillis,
                version,
                id,
                counter.get().format());
    }
}
