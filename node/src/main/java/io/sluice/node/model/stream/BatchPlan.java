package io.sluice.node.model.stream;

/**
 * The next batch of a shard's delivery. Its objects and their keys follow from the plan and the records alone, so
 * whoever repeats it writes the same objects again.
 *
 * @param first number of its first record
 * @param end number after its last record
 * @param bytes the memory that its records take
 * @param oldestMillis when its first record arrived
 * @param version of the settings that apply to it
 * @param id a random UUID, because a restored cluster gives the same numbers to other records
 * @param format whose rules read its records; 0 for those of the formats before 14
 */
public record BatchPlan(long first, long end, long bytes, long oldestMillis, long version, String id, int format) {}
