package io.sluice.node.cluster.placement;

import io.sluice.node.cluster.Statuses;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.Reachability;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.DedicatedTablet;
import io.sluice.node.model.catalog.KnownTablet;
import io.sluice.node.model.catalog.MemberState;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.raft.RaftHost;
import io.sluice.node.raft.api.LostData;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Tells whether this node can serve calls. Only what another node would do better counts against it: a tablet that is
 * down for all must not take all nodes from a load balancer.
 *
 * @param startedNanos when the replicas were started
 */
public record ServingState(
        Members members,
        RaftHost tablets,
        CatalogCache catalog,
        Router router,
        Reachability reachability,
        long startedNanos) {
    /** For so long a node that has started waits for the first elections. */
    private static final long FIRST_ELECTIONS_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** Why this node is not ready for requests yet; empty if it is. */
    public Optional<String> obstacle() {
        if (members.is(MemberState.SUSPENDING) || members.is(MemberState.SUSPENDED)) {
            return Optional.of("this node was away for long, and waits to join again");
        }
        if (!members.is(MemberState.ACTIVE)) {
            return Optional.of(
                    members.is(MemberState.JOINING)
                            ? "this node is copying the tablets"
                            : "this node is leaving the cluster");
        }
        if (tablets.format(TabletId.CATALOG) < Format.LOWEST_SERVED
                && olderNodes().isPresent()) {
            return olderNodes();
        }
        if (reachability.cutOff()) {
            return Optional.of("this node is cut off from the majority; it reaches " + reachability.reached());
        }
        if (tablets.lifecycle().damaged().contains(TabletId.CATALOG)) {
            return Optional.of("this node's replica of the catalog is damaged, and is copied from another node");
        }
        Optional<CatalogReply.Cluster> cluster = catalog.cluster();
        if (cluster.isEmpty()) {
            return Optional.of("the catalog is not available yet");
        }
        if (tablets.format(TabletId.CATALOG) < Format.LOWEST_SERVED) {
            return Optional.of("the stored data gets a later format once a majority of the nodes runs");
        }
        if (cluster.get().tablets().stream().noneMatch(KnownTablet::servesData)) {
            return Optional.of("the data tablets are being created");
        }
        List<TabletId> lost = cluster.get().tablets().stream()
                .filter(tablet -> tablet.confirmed().contains(members.self()))
                .map(KnownTablet::tablet)
                .filter(tablet -> !tablets.lifecycle().exists(tablet))
                .toList();
        if (!lost.isEmpty()) {
            return Optional.of("this node has lost its replicas of " + lost + ": " + LostData.REMEDY);
        }
        List<TabletId> leaderless = missedLeaders(cluster.get());
        if (!leaderless.isEmpty()) {
            return Optional.of("no known leader for " + leaderless);
        }
        return stalled().obstacle();
    }

    /** Names the members whose release shares no Raft traffic with this one, and says what to do. */
    public Optional<String> olderNodes() {
        return Statuses.tooOld(reachability.statuses());
    }

    public StalledReplicas stalled() {
        Map<TabletId, Long> applied = new TreeMap<>();
        tablets.stalled()
                .forEach(tablet -> tablets.replica(tablet).ifPresent(own -> applied.put(tablet, own.appliedIndex())));
        return StalledReplicas.of(applied, reachability.statuses().values());
    }

    private List<TabletId> missedLeaders(CatalogReply.Cluster cluster) {
        Set<TabletId> led = reachability.ledElsewhere();
        boolean all = System.nanoTime() - startedNanos < FIRST_ELECTIONS_NANOS
                || (led.isEmpty() && tablets.held().stream().noneMatch(tablets::leads));
        return tablets.held().stream()
                .filter(tablet -> isEssential(tablet, cluster.placement())
                        && router.leaderOf(tablet).isEmpty())
                .filter(tablet -> all || led.contains(tablet))
                .toList();
    }

    /** Whether each replica here has applied what its leader had committed when it last reported. */
    public boolean hasCaughtUp() {
        return Statuses.leaders(reachability.statuses()).entrySet().stream()
                .allMatch(leader -> tablets.replica(leader.getKey())
                        .map(replica ->
                                replica.appliedIndex() >= leader.getValue().getCommitIndex())
                        .orElse(true));
    }

    /** The nodes that should take over a leadership last: those that are drained or warm up. */
    public Set<NodeId> preferNotToLead() {
        Set<NodeId> nodes = new TreeSet<>();
        catalog.cluster().stream()
                .flatMap(cluster -> cluster.members().stream())
                .filter(CatalogReply.Member::draining)
                .forEach(member -> nodes.add(member.node()));
        reachability.statuses().forEach((node, status) -> {
            if (status.getWarmingUp()) {
                nodes.add(node);
            }
        });
        return nodes;
    }

    /** Names the tablets that serve nothing. */
    public Optional<String> notice() {
        Set<TabletId> down = new TreeSet<>(router.leaderless());
        down.addAll(router.unavailable());
        return down.isEmpty() ? Optional.empty() : Optional.of("no known leader for " + down);
    }

    public Optional<String> damageNotice() {
        List<TabletId> damaged = tablets.lifecycle().damaged();
        return damaged.isEmpty()
                ? Optional.empty()
                : Optional.of("damaged replicas wait for a copy from another node: " + damaged);
    }

    private static boolean isEssential(TabletId tablet, Placement placement) {
        return placement.find(tablet).isEmpty()
                && !placement.ownedBy(DedicatedTablet.NO_OWNER).contains(tablet);
    }
}
