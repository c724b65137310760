package io.sluice.client.bench.queue;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Message groups of a run on a FIFO queue. Checks that the first deliveries of each group are in the order of their
 * sequence numbers, and that there is one message per deduplication id. Uses eight bytes per group. Thread-safe.
 *
 * <p>A receiver records a delivery before it sends the delete, and the next message of the group cannot arrive earlier.
 * So deliveries are recorded in the order of the queue.
 */
final class Groups {
    /** One in this many sends is repeated with the same deduplication id. */
    private static final int REPEATED_EVERY = 257;

    private final String name;
    private final int count;
    private final AtomicLongArray lastSequence;
    private final LongAdder disordered = new LongAdder();
    private final LongAdder notDeduplicated = new LongAdder();
    private final LongAdder repeated = new LongAdder();

    /**
     * Creates the groups of a run.
     *
     * @param name name of the run
     */
    Groups(String name, int count) {
        this.name = name;
        this.count = count;
        this.lastSequence = new AtomicLongArray(count);
    }

    /** Returns the group of a message. */
    String name(int lane, long number) {
        return "g" + of(lane, number);
    }

    /**
     * Returns the deduplication id of a message, which includes the run because the queue may remember ids of earlier
     * runs.
     */
    String deduplicationId(int lane, long number) {
        return name + "-" + lane + "-" + number;
    }

    /** Each sender starts at a different group, so that senders do not use the same group at the same time. */
    private int of(int lane, long number) {
        return (int) ((number + lane * 7919L) % count);
    }

    /**
     * Records a delivery.
     *
     * @param sequenceNumber null when the queue returned none
     * @param first whether this is the first delivery of the message
     */
    void delivered(int lane, long number, @Nullable String sequenceNumber, boolean first) {
        long sequence = sequenceNumber == null ? 0 : Long.parseLong(sequenceNumber);
        long before = lastSequence.getAndAccumulate(of(lane, number), sequence, Math::max);
        if (sequence == 0 || (first && sequence <= before)) {
            disordered.increment();
        }
    }

    boolean isRepeated(long number) {
        return number % REPEATED_EVERY == 0;
    }

    /** Records the message ids that a send and its repetition returned. */
    void repeated(String firstId, String secondId) {
        repeated.increment();
        if (!firstId.equals(secondId)) {
            notDeduplicated.increment();
        }
    }

    BenchResult.Order order() {
        return new BenchResult.Order(disordered.sum(), notDeduplicated.sum(), repeated.sum());
    }
}
