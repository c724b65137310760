package io.sluice.node.model.stream;

import java.util.List;

/**
 * Consecutive batches of a shard within an object of the tier: the unit of reading.
 *
 * @param checksum CRC-32C
 * @param next the number after its last record
 * @param keys the ids of the keys that encrypt its batches; an empty id for batches in the clear. None if unknown.
 */
public record TierBlock(
        String object,
        int offset,
        int size,
        int checksum,
        long first,
        long next,
        long firstMillis,
        long lastMillis,
        List<String> keys) {
    public TierBlock {
        keys = List.copyOf(keys);
    }

    public TierBlock with(String newObject, List<String> newKeys) {
        return new TierBlock(newObject, offset, size, checksum, first, next, firstMillis, lastMillis, newKeys);
    }

    /** Stands only for the records before one that arrived at this time. */
    public TierBlock before(long number, long millis) {
        return new TierBlock(object, offset, size, checksum, first, number, firstMillis, millis, keys);
    }
}
