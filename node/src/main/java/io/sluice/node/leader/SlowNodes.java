package io.sluice.node.leader;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Keeps leadership away from the nodes that report a slow disk. */
final class SlowNodes {
    private SlowNodes() {}

    static Set<NodeId> among(Map<NodeId, StatusResponse> statuses) {
        Set<NodeId> slow = new TreeSet<>(statuses.keySet());
        slow.removeIf(node -> statuses.getOrDefault(node, StatusResponse.getDefaultInstance())
                .getSlowDisk()
                .isEmpty());
        return slow;
    }

    /**
     * Makes the slow nodes unfit, and no candidates. A slow leader keeps a tablet whose other candidates are no
     * majority: commits would still wait for its disk, and so would the election, which could time out again and again.
     *
     * @param unfit the nodes that must not lead for other reasons; they keep no tablet
     * @param candidates per tablet, the nodes that could take over
     */
    static void bar(Map<NodeId, StatusResponse> statuses, Set<NodeId> unfit, Map<TabletId, Set<NodeId>> candidates) {
        Set<NodeId> slow = among(statuses);
        candidates.values().forEach(nodes -> nodes.removeAll(slow));
        statuses.forEach((node, status) -> {
            if (slow.contains(node) && unfit.add(node)) {
                status.getReplicasList().forEach(replica -> keepIfNeeded(replica, candidates));
            }
        });
    }

    /** Only a leader reports voters. */
    private static void keepIfNeeded(ReplicaReport replica, Map<TabletId, Set<NodeId>> candidates) {
        Set<NodeId> others = candidates.getOrDefault(new TabletId(replica.getTablet()), new TreeSet<>());
        if (2 * others.size() <= replica.getVotersCount()) {
            others.clear();
        }
    }
}
