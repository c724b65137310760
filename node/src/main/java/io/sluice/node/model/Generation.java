package io.sluice.node.model;

/**
 * How often a tablet was abandoned and has begun again empty. Terms, log indexes, outbox sequences and the record
 * numbers of shards carry it in their high bits. So none is ever used twice, and replicas of different generations
 * recognize each other.
 */
public final class Generation {
    /** Pipes need the 18 highest bits of a record's number. */
    public static final int MAX = 31;

    private static final int SHIFT = 40;

    private Generation() {}

    /** The first term, index, sequence or record number of a generation. */
    public static long first(int generation) {
        return ((long) generation << SHIFT) + 1;
    }

    public static int of(long termOrIndex) {
        return (int) (Math.max(0, termOrIndex) >> SHIFT);
    }
}
