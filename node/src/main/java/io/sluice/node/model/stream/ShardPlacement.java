package io.sluice.node.model.stream;

import io.sluice.node.model.TabletId;
import java.math.BigInteger;
import java.util.List;

/**
 * The hash keys of a shard, where it is stored, and when it was open. A layout is a set of open shards that cover each
 * hash key once; every reshard makes the next one.
 *
 * @param index its number within the stream
 * @param firstHashKey lowest hash key, decimal
 * @param lastHashKey highest hash key, decimal
 * @param parents the one that was split, or the two that were merged
 * @param fromLayout first layout that has it
 * @param untilLayout first layout without it; the greatest int while it is open
 * @param closedMillis the greatest long while it is open
 */
public record ShardPlacement(
        int index,
        TabletId tablet,
        String firstHashKey,
        String lastHashKey,
        List<Integer> parents,
        int fromLayout,
        int untilLayout,
        long openedMillis,
        long closedMillis) {
    public ShardPlacement {
        parents = List.copyOf(parents);
    }

    public static ShardPlacement open(
            int index, TabletId tablet, BigInteger first, BigInteger last, List<Integer> parents, int layout) {
        return new ShardPlacement(
                index,
                tablet,
                first.toString(),
                last.toString(),
                parents,
                layout,
                Integer.MAX_VALUE,
                0,
                Long.MAX_VALUE);
    }

    public BigInteger first() {
        return new BigInteger(firstHashKey);
    }

    public BigInteger last() {
        return new BigInteger(lastHashKey);
    }

    public boolean isOpenIn(int layout) {
        return fromLayout <= layout && layout < untilLayout;
    }

    public ShardPlacement withTimes(long opened, long closed) {
        return new ShardPlacement(
                index, tablet, firstHashKey, lastHashKey, parents, fromLayout, untilLayout, opened, closed);
    }

    public ShardPlacement withUntilLayout(int changed) {
        return new ShardPlacement(
                index, tablet, firstHashKey, lastHashKey, parents, fromLayout, changed, openedMillis, closedMillis);
    }

    public ShardPlacement withTablet(TabletId changed) {
        return new ShardPlacement(
                index,
                changed,
                firstHashKey,
                lastHashKey,
                parents,
                fromLayout,
                untilLayout,
                openedMillis,
                closedMillis);
    }
}
