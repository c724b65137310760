package io.sluice.node.command;

/**
 * Consecutive records of a journal that were appended together.
 *
 * @param first number of the first record
 * @param millis log time of the append
 */
public record JournalBatch(long first, int count, long millis, Bytes records) {
    /** The number after the last record. */
    public long next() {
        return first + count;
    }
}
