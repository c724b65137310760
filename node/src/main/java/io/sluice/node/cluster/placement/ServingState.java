package io.sluice.node.cluster.placement;

import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.DedicatedTablet;
import io.sluice.node.model.catalog.KnownTablet;
import io.sluice.node.model.catalog.MemberState;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.raft.api.LostData;
import io.sluice.node.raft.api.Tablets;
import java.util.List;
import java.util.Optional;

/** Tells whether this node can serve calls. */
public record ServingState(Members members, Tablets tablets, CatalogCache catalog, Router router) {
    /** Why this node is not ready for requests yet; empty if it is. */
    public Optional<String> obstacle() {
        if (!members.is(MemberState.ACTIVE)) {
            return Optional.of(
                    members.is(MemberState.JOINING)
                            ? "this node is copying the tablets"
                            : "this node is leaving the cluster");
        }
        Optional<CatalogReply.Cluster> cluster = catalog.cluster();
        if (cluster.isEmpty()) {
            return Optional.of("the catalog is not available yet");
        }
        if (cluster.get().tablets().stream().noneMatch(KnownTablet::servesData)) {
            return Optional.of("the data tablets are being created");
        }
        List<TabletId> lost = cluster.get().tablets().stream()
                .filter(tablet -> tablet.confirmed().contains(members.self()))
                .map(KnownTablet::tablet)
                .filter(tablet -> !tablets.held().contains(tablet))
                .toList();
        if (!lost.isEmpty()) {
            return Optional.of("this node has lost its replicas of " + lost + ": " + LostData.REMEDY);
        }
        List<TabletId> leaderless = tablets.held().stream()
                .filter(tablet -> isEssential(tablet, cluster.get().placement())
                        && router.leaderOf(tablet).isEmpty())
                .toList();
        if (!leaderless.isEmpty()) {
            return Optional.of("no known leader for " + leaderless);
        }
        List<TabletId> stalled = tablets.stalled();
        return stalled.isEmpty()
                ? Optional.empty()
                : Optional.of("replicas are stalled and apply no log entries: " + stalled);
    }

    /** A placed tablet can be down while the others serve, so it must not take all nodes from a load balancer. */
    public Optional<String> notice() {
        return Optional.of(router.leaderless())
                .filter(down -> !down.isEmpty())
                .map(down -> "no known leader for " + down);
    }

    private static boolean isEssential(TabletId tablet, Placement placement) {
        return placement.find(tablet).isEmpty()
                && !placement.ownedBy(DedicatedTablet.NO_OWNER).contains(tablet);
    }
}
