package io.sluice.node.cluster;

import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Reply;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.KnownTablet;
import io.sluice.node.model.catalog.MemberState;
import io.sluice.node.raft.api.LostData;
import io.sluice.node.raft.api.Tablets;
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
    private final Formation formation;
    private final Tablets tablets;
    private final CatalogCache catalog;
    private final Router router;
    private boolean lossTold;

    public ReplicaKeeper(Members members, Formation formation, Tablets tablets, CatalogCache catalog, Router router) {
        this.members = members;
        this.formation = formation;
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
        // After reading the tablets, so that no tablet is created with older voters than the other nodes gave it.
        catalog.membership().ifPresent(formation::adopt);
        if (members.is(MemberState.JOINING)) {
            cluster.get().tablets().stream()
                    .map(KnownTablet::tablet)
                    .filter(tablet -> !tablets.held().contains(tablet))
                    .forEach(tablet -> tablets.create(tablet, List.of()).join());
        }
        if (!members.is(MemberState.ACTIVE)) {
            return;
        }
        List<NodeId> nodes = members.membership().epoch() > 0
                ? members.voters()
                : cluster.get().members().stream()
                        .map(CatalogReply.Member::node)
                        .toList();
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
