package io.sluice.node.worker.pipe;

import io.sluice.node.model.Generation;
import java.util.function.LongConsumer;

/** Counts the records that expire undelivered under one lease of a shard, each once. Thread-safe. */
public final class ExpiredRecords {
    private final LongConsumer count;

    /** Earlier records are delivered or counted, or were gone when the pipe began. */
    private long next = 1;

    public ExpiredRecords(LongConsumer count) {
        this.count = count;
    }

    /** The numbers of a shard jump when its tablet is abandoned. How many records it had lost then is unknown. */
    public static long between(long expected, long found) {
        return Math.max(0, found - Math.max(expected, Generation.first(Generation.of(found))));
    }

    /** The first record that is neither delivered nor counted. */
    public synchronized long next() {
        return next;
    }

    public synchronized void deliveredBefore(long number) {
        next = Math.max(next, number);
    }

    public synchronized void goneBefore(long number) {
        count.accept(between(next, number));
        deliveredBefore(number);
    }
}
