package io.sluice.node.leader;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Finds tablets in which a replica stays behind although the leader commits nothing new. This happens to a replica that
 * lost the end of its log after acknowledging it. The leader counts those entries as delivered, and resends them only
 * when the replica rejects a later entry (Ratis 3.3.1, {@code LogAppenderBase.getNextIndexForInconsistency}). Without
 * traffic there is no later entry.
 */
final class LaggingReplicas {
    private Map<Place, Standing> seenBefore = Map.of();

    /** A replica. */
    private record Place(TabletId tablet, NodeId node) {}

    /** Applied index of a replica, and commit index of its leader. */
    private record Standing(long applied, long committed) {}

    /**
     * The tablets with a replica that is behind, if neither it nor its leader has made progress since the previous
     * call.
     */
    Set<TabletId> check(SortedMap<NodeId, StatusResponse> statuses) {
        Map<TabletId, Long> commits = commits(statuses);
        Map<Place, Standing> seen = new HashMap<>();
        Set<TabletId> found = new TreeSet<>();
        statuses.forEach((node, status) -> {
            for (ReplicaReport replica : status.getReplicasList()) {
                TabletId tablet = new TabletId(replica.getTablet());
                long committed = commits.getOrDefault(tablet, Long.MIN_VALUE);
                if (replica.getAppliedIndex() < committed) {
                    Place place = new Place(tablet, node);
                    Standing standing = new Standing(replica.getAppliedIndex(), committed);
                    seen.put(place, standing);
                    if (standing.equals(seenBefore.get(place))) {
                        found.add(tablet);
                    }
                }
            }
        });
        seenBefore = seen;
        return found;
    }

    /** The commit index of each tablet's leader. */
    static Map<TabletId, Long> commits(SortedMap<NodeId, StatusResponse> statuses) {
        Map<TabletId, Long> commits = new HashMap<>();
        for (StatusResponse status : statuses.values()) {
            for (ReplicaReport replica : status.getReplicasList()) {
                if (replica.getRole().equals("LEADER")) {
                    commits.merge(new TabletId(replica.getTablet()), replica.getCommitIndex(), Math::max);
                }
            }
        }
        return commits;
    }
}
