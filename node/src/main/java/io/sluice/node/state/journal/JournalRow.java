package io.sluice.node.state.journal;

/**
 * The range of records that a journal stores.
 *
 * @param first number of the oldest record; equal to the next number if there is none
 * @param next number that the next record gets
 * @param bytes size of the stored records
 * @param oldestMillis log time of the oldest record; the greatest long if there is none
 */
public record JournalRow(long first, long next, long bytes, long oldestMillis) {}
