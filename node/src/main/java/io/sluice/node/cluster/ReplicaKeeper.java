package io.sluice.node.cluster;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.KnownTablet;
import io.sluice.node.command.Reply;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.LostData;
import io.sluice.node.raft.Tablets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates this node's replicas of the tablets in the catalog, each only once. If a confirmed replica is missing, its
 * disk was lost; an empty replica must not replace it and vote.
 */
public final class ReplicaKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaKeeper.class);
    private static final long CONFIRM_SECONDS = 10;

    private final Members members;
    private final Tablets tablets;
    private final CatalogCache catalog;
    private final Router router;
    private boolean lossTold;

    public ReplicaKeeper(Members members, Tablets tablets, CatalogCache catalog, Router router) {
        this.members = members;
        this.tablets = tablets;
        this.catalog = catalog;
        this.router = router;
    }

    /** Creates missing replicas. Called periodically; blocks. */
    public void createMissingReplicas() {
        Optional<CatalogReply.Cluster> cluster = catalog.cluster();
        if (cluster.isEmpty()) {
            return;
        }
        List<NodeId> nodes =
                cluster.get().members().stream().map(CatalogReply.Member::node).toList();
        List<TabletId> lost = lost(cluster.get(), members.self(), tablets.held());
        if (!lost.isEmpty() && !lossTold) {
            lossTold = true;
            LOG.error("this node has lost its replicas of {}: {}", lost, LostData.REMEDY);
        }
        Optional<CompletionException> failure = Optional.empty();
        for (KnownTablet tablet : cluster.get().tablets()) {
            if (!tablet.confirmed().contains(members.self())) {
                try {
                    make(tablet.tablet(), nodes);
                } catch (CompletionException e) {
                    // A tablet whose replica cannot be created must not block the following ones.
                    failure = Optional.of(e);
                }
            }
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /** The tablets whose replica the node once created but no longer has. */
    public static List<TabletId> lost(CatalogReply.Cluster cluster, NodeId node, List<TabletId> held) {
        return cluster.tablets().stream()
                .filter(tablet -> tablet.confirmed().contains(node))
                .map(KnownTablet::tablet)
                .filter(tablet -> !held.contains(tablet))
                .toList();
    }

    private void make(TabletId tablet, List<NodeId> nodes) {
        tablets.create(tablet, nodes).join();
        Reply reply = router.execute(
                        TabletId.CATALOG,
                        RequestId.NONE,
                        new CatalogCommand.ConfirmReplica(tablet, members.self()),
                        System.nanoTime() + TimeUnit.SECONDS.toNanos(CONFIRM_SECONDS),
                        OptionalLong.empty())
                .join();
        LOG.info("created a replica of {}: {}", tablet, reply);
    }
}
