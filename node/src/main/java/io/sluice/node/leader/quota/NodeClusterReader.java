package io.sluice.node.leader.quota;

import com.google.common.base.Suppliers;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.cluster.routing.NearestReplicas;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.KnownTablet;
import io.sluice.node.raft.api.Tablets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Reads this node's replicas, and the leaders of the other tablets. */
public final class NodeClusterReader implements ClusterReader {
    private static final long COMMAND_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Tablets tablets;
    private final CatalogCache catalog;
    private final Supplier<Router> router;
    private final Supplier<NearestReplicas> nearest;

    /** @param router supplied later, because it routes through the {@link QuotaGuard} */
    public NodeClusterReader(Tablets tablets, CatalogCache catalog, Supplier<Router> router) {
        this.tablets = tablets;
        this.catalog = catalog;
        this.router = router;
        this.nearest = Suppliers.memoize(() -> new NearestReplicas(tablets, router.get()));
    }

    @Override
    public boolean isInCharge() {
        return tablets.leads(TabletId.CATALOG);
    }

    @Override
    public List<TabletId> dataTablets() {
        return catalog.cluster().stream()
                .flatMap(cluster -> cluster.tablets().stream())
                .filter(KnownTablet::servesData)
                .map(KnownTablet::tablet)
                .toList();
    }

    @Override
    public Optional<Reply> query(TabletId tablet, Query query) {
        // A replica of a tablet without a leader would still answer, although nobody can delete its messages.
        return !tablet.equals(TabletId.CATALOG) && router.get().unavailable().contains(tablet)
                ? Optional.empty()
                : nearest.get().query(tablet, query).join();
    }

    @Override
    public void executeInCatalog(Command command) {
        var unused = router.get()
                .execute(
                        TabletId.CATALOG,
                        RequestId.NONE,
                        command,
                        System.nanoTime() + COMMAND_NANOS,
                        OptionalLong.empty())
                .join();
    }
}
