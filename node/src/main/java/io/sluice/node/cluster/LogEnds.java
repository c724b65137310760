package io.sluice.node.cluster;

import io.sluice.node.cluster.peer.ClusterClock;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.KnownTablet;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds how far the logs are committed, without writing to them. */
public record LogEnds(
        String clusterId,
        Members members,
        MemberAdministration administration,
        StatusPoll statusPoll,
        ClusterClock clock,
        Router router) {
    /** In place of the index of a tablet without a leader; a ready leader has committed at least one entry. */
    public static final long UNAVAILABLE = -1;

    /**
     * For each tablet, an index that covers all that was acknowledged before this call. That holds for a leader's
     * commit index if a majority is still in its term. Blocks.
     */
    public List<Long> indexes(boolean allowUnavailable, long deadlineNanos) {
        CatalogReply.Cluster cluster = administration.describe(deadlineNanos);
        List<TabletId> tablets =
                cluster.tablets().stream().map(KnownTablet::tablet).toList();
        Map<NodeId, StatusResponse> statuses = statusPoll.take().join();
        Map<TabletId, ReplicaReport> leaders = Statuses.leaders(statuses);
        List<Long> indexes = new ArrayList<>();
        for (TabletId tablet : tablets) {
            ReplicaReport leader = leaders.get(tablet);
            if (leader == null
                    && allowUnavailable
                    && !tablet.equals(TabletId.CATALOG)
                    && router.unavailable().contains(tablet)) {
                indexes.add(UNAVAILABLE);
                continue;
            }
            Map<NodeId, StatusResponse> following = new HashMap<>(statuses);
            following
                    .values()
                    .removeIf(status -> status.getReplicasList().stream()
                            .noneMatch(replica -> leader != null
                                    && replica.getTablet() == tablet.value()
                                    && replica.getTerm() == leader.getTerm()));
            List<List<PeerId>> quorums = cluster.placement()
                    .find(tablet)
                    .map(set -> List.of(set.voters(), set.planned()))
                    .orElse(List.of(members.membership().voters()));
            if (leader == null || !quorums.stream().allMatch(voters -> Statuses.hasMajority(voters, following))) {
                throw ProposeFailure.unknown("no majority confirms a leader of " + tablet);
            }
            indexes.add(leader.getCommitIndex());
        }
        return indexes;
    }
}
