package io.sluice.client.cli.admin;

import io.sluice.api.v1.ListNodesResponse;
import io.sluice.api.v1.NodeStatus;
import io.sluice.api.v1.TabletStatus;
import java.util.List;

/**
 * Progress of a cluster towards being ready. It is ready when it has data tablets, every tablet has a leader, and all
 * nodes, or the required number of them, answer and hold their replicas.
 *
 * @param incomplete reachable nodes that lack replicas
 * @param tooOld whether a node runs a release before 0.4.0, which shares no Raft traffic with this one
 */
public record Readiness(
        int nodes, int nodesReachable, List<String> incomplete, int tablets, int tabletsLed, boolean tooOld) {
    static final String TOO_OLD = "a node runs a release before 0.4.0, which is too old for a rolling upgrade:"
            + " stop all nodes, then start all with the new release;"
            + " or roll to 0.4.0 first, with the command line of that release";

    /** The format of release 0.4.0. */
    private static final int ROLLING_FORMAT_MIN = 15;

    public Readiness {
        incomplete = List.copyOf(incomplete);
    }

    public static Readiness of(ListNodesResponse cluster, List<TabletStatus> tablets) {
        return new Readiness(
                cluster.getNodesList().size(),
                (int) cluster.getNodesList().stream()
                        .filter(NodeStatus::getReachable)
                        .count(),
                cluster.getNodesList().stream()
                        .filter(node ->
                                node.getReachable() && (replicasLacking(node, tablets) > 0 || isNeeded(node, tablets)))
                        .map(NodeStatus::getNodeId)
                        .toList(),
                tablets.size(),
                (int) tablets.stream()
                        .filter(tablet -> !tablet.getLeaderNodeId().isEmpty())
                        .count(),
                isTooOld(cluster));
    }

    /** The first release reports no formats. */
    static boolean isTooOld(ListNodesResponse cluster) {
        return cluster.getNodesList().stream()
                .anyMatch(node -> node.getReachable() && node.getFormat() < ROLLING_FORMAT_MIN);
    }

    /** Returns the ids of the nodes that still warm up. */
    public static List<String> warmingUp(ListNodesResponse cluster) {
        return cluster.getNodesList().stream()
                .filter(NodeStatus::getWarmingUp)
                .map(NodeStatus::getNodeId)
                .toList();
    }

    /** After a restore or a replacement, a tablet has fewer than three replicas until other nodes have copied it. */
    private static boolean isNeeded(NodeStatus node, List<TabletStatus> tablets) {
        return tablets.stream()
                .map(TabletStatus::getReplicasList)
                .filter(replicas -> !replicas.isEmpty()
                        && replicas.size()
                                < Math.min(3, tablets.get(0).getReplicasList().size()))
                .anyMatch(replicas -> replicas.stream()
                        .noneMatch(replica -> replica.getNodeId().equals(node.getNodeId())));
    }

    /** Number of tablets of which a reachable node has no replica. */
    static long replicasLacking(NodeStatus node, List<TabletStatus> tablets) {
        return tablets.stream()
                .flatMap(tablet -> tablet.getReplicasList().stream())
                .filter(replica -> replica.getNodeId().equals(node.getNodeId()) && !replica.getReachable())
                .count();
    }

    boolean ready() {
        return ready(nodes);
    }

    /**
     * Whether the cluster is ready with at least {@code reachableMin} complete nodes, when others are known to be down.
     */
    public boolean ready(int reachableMin) {
        // More than one tablet, because the catalog cannot store queues.
        return nodes > 0
                && nodesReachable - incomplete.size() >= reachableMin
                && tablets > 1
                && tabletsLed == tablets
                && !tooOld;
    }

    @Override
    public String toString() {
        if (tooOld) {
            return TOO_OLD;
        }
        return nodesReachable + " of " + nodes + " nodes reachable, " + tabletsLed + " of " + tablets
                + " tablets have a leader"
                + (incomplete.isEmpty() ? "" : ", replicas missing on " + String.join(" and ", incomplete));
    }
}
