package io.sluice.node.model.stream;

/**
 * Consecutive batches of a shard within an object of the tier: the unit of reading.
 *
 * @param checksum CRC-32C
 * @param next the number after its last record
 */
public record TierBlock(
        String object, int offset, int size, int checksum, long first, long next, long firstMillis, long lastMillis) {}
