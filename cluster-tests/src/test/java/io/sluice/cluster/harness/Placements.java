package io.sluice.cluster.harness;

import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.TabletStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Reads and arranges which nodes hold the tablets of a cluster. */
public record Placements(Cluster cluster) {
    private static final Duration MOVED_WITHIN = Duration.ofMinutes(3);

    static List<Integer> heldBy(NodeProcess node, List<TabletStatus> tablets) {
        return tablets.stream()
                .filter(tablet -> tablet.getReplicasList().stream()
                        .anyMatch(replica -> replica.getNodeId().equals(node.id())))
                .map(TabletStatus::getTabletId)
                .toList();
    }

    public List<Integer> dataTabletsOf(NodeProcess node) {
        return heldBy(node, cluster.tablets()).stream()
                .filter(tablet -> tablet > 0)
                .toList();
    }

    public List<NodeProcess> holders(int tablet) {
        return cluster.tablets().get(tablet).getReplicasList().stream()
                .map(replica -> cluster.node(replica.getNodeId()))
                .toList();
    }

    public List<NodeProcess> outsiders(int tablet) {
        List<NodeProcess> holders = holders(tablet);
        return cluster.nodes().stream().filter(node -> !holders.contains(node)).toList();
    }

    /** Waits for one, because leaders are being balanced after a node's return. */
    public NodeProcess leaderOf(int tablet) {
        return cluster.node(await().atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> cluster.tablets().get(tablet).getLeaderNodeId(), id -> !id.isEmpty()));
    }

    /** The tablets of an owner such as {@code queue orders}. */
    public List<Integer> ownedBy(String owner) {
        return cluster.placement().getOwnersMap().entrySet().stream()
                .filter(tablet -> tablet.getValue().equals(owner))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    public void beginMove(int tablet, NodeProcess from, NodeProcess to) {
        new Operator(cluster).run("tablet move " + tablet + " " + from + " " + to);
    }

    public void awaitEmptied(NodeProcess node) {
        until("no data on " + node, () -> dataTabletsOf(node).isEmpty());
    }

    public void until(String what, Callable<Boolean> condition) {
        await(what + ", see " + cluster.directory())
                .atMost(MOVED_WITHIN)
                .pollInterval(Duration.ofMillis(300))
                .ignoreExceptions()
                .until(condition);
    }

    /** How often the nodes have logged a text. */
    public long logged(String text) throws IOException {
        long count = 0;
        for (NodeProcess node : cluster.nodes()) {
            try (Stream<String> lines = Files.lines(node.log(), StandardCharsets.ISO_8859_1)) {
                count += lines.filter(line -> line.contains(text)).count();
            }
        }
        return count;
    }

    /** Gives all data of three nodes to three new ones, so that tests call nodes without a replica. */
    void moveToNewNodes() throws IOException {
        Operator operator = new Operator(cluster);
        until("a new cluster's defaults", () -> cluster.placement().getReplicas() == 3);
        operator.run("cluster balance off");
        for (int number = 1; number <= 3; number++) {
            NodeProcess from = cluster.node(number);
            NodeProcess to = cluster.prepareNode("n" + (number + 3), number + 3);
            operator.run("node add --no-wait " + to.place());
            operator.awaitSettled();
            dataTabletsOf(from).forEach(tablet -> beginMove(tablet, from, to));
            awaitEmptied(from);
        }
        operator.awaitSettled();
    }
}
