package io.sluice.node.command;

import io.sluice.node.model.TabletId;
import java.util.Comparator;

/**
 * The hash keys of a shard, and where it is stored.
 *
 * @param index its number within the stream
 * @param firstHashKey lowest hash key, decimal
 * @param lastHashKey highest hash key, decimal
 */
public record ShardPlacement(int index, TabletId tablet, String firstHashKey, String lastHashKey) {
    private static final Comparator<String> NUMERIC =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    /** Whether a hash key in decimal, without leading zeros, is in the range. */
    public boolean covers(String hashKey) {
        return NUMERIC.compare(firstHashKey, hashKey) <= 0 && NUMERIC.compare(hashKey, lastHashKey) <= 0;
    }
}
