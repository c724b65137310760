package io.sluice.client.cli.admin;

import io.sluice.client.ClusterInfo;
import io.sluice.client.TabletInfo;
import java.util.List;

/**
 * Progress of a cluster towards being ready. It is ready when it has data tablets, every tablet has a leader, and all
 * nodes, or the required number of them, answer and hold their replicas.
 *
 * @param incomplete reachable nodes that lack replicas
 */
public record Readiness(int nodes, int nodesReachable, List<String> incomplete, int tablets, int tabletsLed) {
    public Readiness {
        incomplete = List.copyOf(incomplete);
    }

    public static Readiness of(ClusterInfo cluster, List<TabletInfo> tablets) {
        return new Readiness(
                cluster.nodes().size(),
                (int) cluster.nodes().stream()
                        .filter(ClusterInfo.Node::reachable)
                        .count(),
                cluster.nodes().stream()
                        .filter(node ->
                                node.reachable() && (replicasLacking(node, tablets) > 0 || isNeeded(node, tablets)))
                        .map(ClusterInfo.Node::nodeId)
                        .toList(),
                tablets.size(),
                (int) tablets.stream()
                        .filter(tablet -> !tablet.leaderNodeId().isEmpty())
                        .count());
    }

    /** After a restore or a replacement, a tablet has fewer than three replicas until other nodes have copied it. */
    private static boolean isNeeded(ClusterInfo.Node node, List<TabletInfo> tablets) {
        return tablets.stream()
                .map(TabletInfo::replicas)
                .filter(replicas -> !replicas.isEmpty()
                        && replicas.size()
                                < Math.min(3, tablets.get(0).replicas().size()))
                .anyMatch(replicas ->
                        replicas.stream().noneMatch(replica -> replica.nodeId().equals(node.nodeId())));
    }

    /** Number of tablets of which a reachable node has no replica. */
    static long replicasLacking(ClusterInfo.Node node, List<TabletInfo> tablets) {
        return tablets.stream()
                .flatMap(tablet -> tablet.replicas().stream())
                .filter(replica -> replica.nodeId().equals(node.nodeId()) && !replica.reachable())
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
        return nodes > 0 && nodesReachable - incomplete.size() >= reachableMin && tablets > 1 && tabletsLed == tablets;
    }

    @Override
    public String toString() {
        return nodesReachable + " of " + nodes + " nodes reachable, " + tabletsLed + " of " + tablets
                + " tablets have a leader"
                + (incomplete.isEmpty() ? "" : ", replicas missing on " + String.join(" and ", incomplete));
    }
}
