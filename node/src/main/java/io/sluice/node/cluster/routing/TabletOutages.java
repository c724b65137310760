package io.sluice.node.cluster.routing;

import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The tablets of which this node has reached no ready leader for longer than an election takes. Thread-safe. */
final class TabletOutages {
    static final long OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Map<TabletId, Long> leaderlessSinceNanos = new TreeMap<>();
    private volatile List<TabletId> down = List.of();

    /** Must be called about twice a second. */
    synchronized void observe(List<TabletId> leaderless, long nowNanos) {
        leaderlessSinceNanos.keySet().retainAll(leaderless);
        leaderless.forEach(tablet -> leaderlessSinceNanos.putIfAbsent(tablet, nowNanos));
        down = leaderlessSinceNanos.entrySet().stream()
                .filter(since -> nowNanos - since.getValue() >= OUTAGE_NANOS)
                .map(Map.Entry::getKey)
                .toList();
    }

    List<TabletId> down() {
        return down;
    }
}
