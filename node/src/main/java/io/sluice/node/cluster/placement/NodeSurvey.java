package io.sluice.node.cluster.placement;

import io.sluice.node.cluster.Statuses;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.catalog.ClusterMember;
import io.sluice.node.model.catalog.MemberState;
import io.sluice.node.model.catalog.Membership;
import io.sluice.peer.v1.StatusResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Turns statuses into what the planner sees, and tracks for how long each member has been silent. Thread-safe. */
public final class NodeSurvey {
    /** A drained node is down for maintenance. */
    private static final Duration DRAINED_REPAIR_AFTER = Duration.ofHours(1);

    private final Members members;
    private final Duration repairAfter;
    private final CrashLoops crashLoops;
    private final LongSupplier nanoClock;
    private final Map<PeerId, Long> silentSinceNanos = new ConcurrentHashMap<>();

    public NodeSurvey(Members members, Duration repairAfter, LongSupplier nanoClock) {
        this.members = members;
        this.repairAfter = repairAfter;
        this.crashLoops = new CrashLoops(repairAfter);
        this.nanoClock = nanoClock;
    }

    /** Must be called regularly, so that it notices when a node falls silent. */
    Layout layout(CatalogReply.Cluster cluster, Map<NodeId, StatusResponse> statuses) {
        Membership membership = members.membership();
        silentSinceNanos
                .keySet()
                .removeIf(peer -> !membership.voters().contains(peer)
                        && !membership.targetVoters().contains(peer));
        if (!Statuses.hasMajority(membership.voters(), statuses)) {
            silentSinceNanos.clear(); // this node may be the one that is cut off
        }
        List<NodeView> nodes = new ArrayList<>();
        for (CatalogReply.Member voter : cluster.members()) {
            // This node may hear of a new member a moment after the catalog has it.
            nodes.add(membership
                    .find(voter.node())
                    .map(member -> view(member, voter.draining(), statuses))
                    .orElseGet(() -> NodeView.absent(new PeerId(voter.node(), ""), NodeView.Health.SILENT, false)));
        }
        return new Layout(cluster.placement(), nodes);
    }

    /** The members that are joining, which no layout has. */
    Stream<NodeView> joining(Map<NodeId, StatusResponse> statuses) {
        return members.membership().members().stream()
                .filter(member -> member.state() == MemberState.JOINING)
                .map(member -> view(member, false, statuses));
    }

    boolean hasStableMembers() {
        return members.membership().isStable();
    }

    private NodeView view(ClusterMember member, boolean drained, Map<NodeId, StatusResponse> statuses) {
        PeerId peer = member.peer();
        boolean leaving = member.state().isOutgoing();
        StatusResponse status = statuses.get(member.node());
        long nowNanos = nanoClock.getAsLong();
        long nowMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos);
        if (status != null) {
            crashLoops.observe(member.node(), status.getUptimeMillis(), nowMillis);
        }
        if (!drained && crashLoops.isLooping(member.node(), nowMillis)) {
            return NodeView.absent(peer, NodeView.Health.DEAD, leaving);
        }
        if (status != null && status.getReplicasCount() > 0 && Statuses.isRunning(peer, statuses)) {
            silentSinceNanos.remove(peer);
            return NodeView.running(peer, leaving, status);
        }

        long silentNanos = nowNanos - silentSinceNanos.computeIfAbsent(peer, any -> nowNanos);
        boolean dead = silentNanos >= Math.max(repairAfter.toNanos(), drained ? DRAINED_REPAIR_AFTER.toNanos() : 0);
        return NodeView.absent(peer, dead ? NodeView.Health.DEAD : NodeView.Health.SILENT, leaving);
    }
}
