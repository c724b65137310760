package io.sluice.node.model;

import io.sluice.codegen.Proto;

/**
 * Consecutive records of a journal that were appended together.
 *
 * @param first number of the first record
 * @param millis log time of the append
 * @param records empty in a row whose records are stored separately
 * @param size bytes of the records
 */
public record JournalBatch(
        long first,
        int count,
        long millis,
        @Proto(readBy = "slice") Bytes records,
        int size) {
    public JournalBatch(long first, int count, long millis, Bytes records) {
        this(first, count, millis, records, records.size());
    }

    public boolean lacksRecords() {
        return records.size() < size;
    }

    public JournalBatch withRecords(Bytes changed) {
        return new JournalBatch(first, count, millis, changed, size);
    }

    /** The number after the last record. */
    public long next() {
        return first + count;
    }
}
