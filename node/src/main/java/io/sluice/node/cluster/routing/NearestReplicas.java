package io.sluice.node.cluster.routing;

import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.Tablets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Reads figures that may be slightly old: from this node's replica, or else from the leader. Thread-safe. */
public final class NearestReplicas {
    private static final long CALL_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Tablets tablets;
    private final Router router;

    /** A tablet that has failed is not asked again at once, so that a thousand reads do not each wait for it. */
    private final Map<TabletId, Long> failedNanos = new ConcurrentHashMap<>();

    public NearestReplicas(Tablets tablets, Router router) {
        this.tablets = tablets;
        this.router = router;
    }

    /** Whether only other nodes can answer for a tablet. */
    public boolean isRemote(TabletId tablet) {
        return !tablet.equals(TabletId.CATALOG) && !tablets.follows(tablet);
    }

    /** Empty if the tablet does not answer. */
    public CompletableFuture<Optional<Reply>> query(TabletId tablet, Query query) {
        if (!isRemote(tablet)) {
            return CompletableFuture.completedFuture(tablets.queryStale(tablet, query));
        }
        long nowNanos = System.nanoTime();
        if (nowNanos - failedNanos.getOrDefault(tablet, nowNanos - CALL_NANOS) < CALL_NANOS) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return router.query(tablet, query, nowNanos + CALL_NANOS)
                .thenApply(Optional::of)
                .exceptionally(thrown -> {
                    failedNanos.put(tablet, System.nanoTime());
                    return Optional.empty();
                });
    }
}
