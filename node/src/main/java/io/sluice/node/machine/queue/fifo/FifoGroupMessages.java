package io.sluice.node.machine.queue.fifo;

import io.sluice.node.model.Invariant;

/**
 * Number and first sequence of the leased messages of a group, or of the returned ones. When the first leaves and
 * others stay, the new first is only guessed; {@link FifoGroups} determines it once per command.
 */
final class FifoGroupMessages {
    private long count;
    private long first;
    private boolean exact = true;
    private long guess;

    FifoGroupMessages(long count, long first) {
        this.count = count;
        this.first = first;
    }

    static FifoGroupMessages empty() {
        return new FifoGroupMessages(0, Long.MAX_VALUE);
    }

    long count() {
        return count;
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** Lower bound of the sequences; {@link Long#MAX_VALUE} when there is no message. */
    long floor() {
        return first;
    }

    /** Whether the message at {@link #floor} exists, or there is no message at all. */
    boolean isExact() {
        return exact;
    }

    /** Candidate for the first message while {@link #floor} is not exact; 0 for none. */
    long guess() {
        return guess;
    }

    void add(long sequence) {
        count++;
        if (sequence <= first) {
            begins(sequence);
        }
    }

    /**
     * Removes a message.
     *
     * @param next the next message of the group; 0 when unknown
     */
    void remove(long sequence, long next) {
        count--;
        Invariant.check(count >= 0, "no message is removed from an empty group");
        if (count == 0) {
            begins(Long.MAX_VALUE);
        } else if (exact ? sequence == first : sequence == guess) {
            first = sequence + 1;
            exact = false;
            guess = next;
        }
    }

    /** Sets the exact first message. */
    void begins(long sequence) {
        first = sequence;
        exact = true;
        guess = 0;
    }
}
