package io.sluice.node.worker.pipe;

import io.sluice.node.model.Generation;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Counts the records that expire undelivered under one lease of a shard, each once. Thread-safe. */
public final class ExpiredRecords {
    private final LongConsumer count;
    private final Supplier<CompletableFuture<Boolean>> wasComplete;

    /** Earlier records are delivered or counted; 0 while the shard is read from its oldest record. */
    private long next;

    /** {@code wasComplete} tells whether the shard still had all its records when the pipe was created. */
    public ExpiredRecords(LongConsumer count, Supplier<CompletableFuture<Boolean>> wasComplete) {
        this.count = count;
        this.wasComplete = wasComplete;
    }

    /** The numbers of a shard jump when its tablet is abandoned. How many records it had lost then is unknown. */
    public static long between(long expected, long found) {
        return Math.max(0, found - Math.max(expected, Generation.first(Generation.of(found))));
    }

    /** The first record that is neither delivered nor counted; 0 for the oldest. */
    public synchronized long next() {
        return next;
    }

    public synchronized void deliveredBefore(long number) {
        next = Math.max(next, number);
    }

    public synchronized void goneBefore(long number) {
        if (next > 0) {
            count.accept(between(next, number));
        } else if (number > 1 && Generation.of(number) == 0) {
            var unused = wasComplete.get().thenAccept(complete -> count.accept(complete ? number - 1 : 0));
        }
        deliveredBefore(number);
    }
}
