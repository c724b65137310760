package io.sluice.node.model;

/**
 * Figures of one journal, for metrics.
 *
 * @param name name of its resource
 * @param index its index within the resource
 * @param appended records ever appended
 * @param records records stored now
 * @param bytes bytes stored now
 * @param ageMillis age of the oldest stored record; 0 if there is none
 */
public record JournalSummary(
        String name, int index, long appended, long records, long bytes, long ageMillis, ResourceId resource) {}
