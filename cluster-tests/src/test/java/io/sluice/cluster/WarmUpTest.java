package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.NodeStatus;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Requests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that starts warms up on a scratch cluster that nobody sees, unless its cluster needs it. */
@Tag("operations")
final class WarmUpTest {
    private static final Duration WITHIN = Duration.ofMinutes(3);

    /** Begins the names of everything in a scratch cluster. */
    private static final String SCRATCH_NAME = "warmup";

    @Test
    void withTlsAndKeysAllItsCallsSucceedAndNothingOfItRemains(@TempDir Path secrets) throws IOException {
        Path rootKey = Files.writeString(secrets.resolve("root.key"), "root:" + "s".repeat(40));
        try (Cluster cluster = start(ClusterPlan.ofThree().withTls().withKeys(rootKey), "warm-up-secure")) {
            NodeProcess node = cluster.node(3);
            node.stop();
            int linesBefore = Files.readAllLines(node.log()).size();
            node.set(NodeProcess.WARM_UP_MAX, "10m");
            node.start();

            eventually(() -> Files.readString(node.log()).contains("warm-up ended") && !Files.exists(scratch(node)));

            List<String> log =
                    Files.readAllLines(node.log()).stream().skip(linesBefore).toList();
            assertThat(log)
                    .filteredOn(line -> line.contains("warm-up ended"))
                    .singleElement()
                    .asString()
                    .containsPattern("reason=\"done\" load=\"\\d{2,} rounds, 0 failed calls\"");
            assertThat(log).noneMatch(line -> line.contains(SCRATCH_NAME) || line.contains("created a replica"));
            assertThat(log).filteredOn(line -> line.contains("node started")).hasSize(1);
            String jcmd =
                    Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
            await().atMost(WITHIN)
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() -> assertThat(Commands.run(jcmd, Long.toString(node.pid()), "Thread.print"))
                            .doesNotContain("\"" + SCRATCH_NAME, "\"warm-up"));
        }
    }

    @Test
    void meanwhileItIsNotReadyAndLeadsNothingUntilTheClusterNeedsIt() throws Exception {
        try (Cluster cluster = start(ClusterPlan.ofThree(), "warm-up-needed")) {
            String url = cluster.createQueue("during-warm-up", Map.of());
            NodeProcess node = restartForALongWarmUp(cluster);

            // Longer than the balancer takes to give a warm node its share.
            await().during(Duration.ofSeconds(8))
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> status(cluster, node).getWarmingUp()
                            && status(cluster, node).getTabletsLed() == 0);
            assertThat(cluster.isReady(node)).isFalse();
            assertThat(Requests.send(cluster.endpoint(node), url, "answered meanwhile"))
                    .isNotEmpty();
            Metrics metrics = Metrics.of(cluster);
            assertThat(metrics.names()).anyMatch(name -> name.startsWith("ratis_"));
            assertThat(metrics.labels()).noneMatch(labels -> labels.contains(SCRATCH_NAME));

            cluster.node(1).kill();

            eventually(() -> cluster.isReady(node) && !Files.exists(scratch(node)));
            assertThat(node.log()).content().contains("the cluster needs this node for a majority");
            assertThat(Requests.send(cluster.endpoint(node), url, "answered by two nodes"))
                    .isNotEmpty();
        }
    }

    @Test
    void aNewClusterIsReadyWhileItWarmsUp() throws IOException {
        ClusterPlan plan = ClusterPlan.ofThree().with(NodeProcess.WARM_UP_MAX, "10m");
        try (Cluster cluster = start(plan, "warm-up-founding")) {
            eventually(() -> cluster.nodes().stream().allMatch(cluster::isReady));

            assertThat(cluster.nodeStatuses()).allMatch(NodeStatus::getWarmingUp);
            assertThat(Requests.send(cluster.endpoint(cluster.node(1)), cluster.createQueue("early", Map.of()), "x"))
                    .isNotEmpty();
        }
    }

    @Test
    void aNodeThatStopsHandsItsTabletsToAWarmNode() throws IOException {
        try (Cluster cluster = start(ClusterPlan.ofThree(), "warm-up-hand-over")) {
            NodeProcess warming = restartForALongWarmUp(cluster);
            NodeProcess stopping = cluster.node(1);
            eventually(() -> status(cluster, stopping).getTabletsLed() > 0);
            int linesBefore = Files.readAllLines(warming.log()).size();

            assertThat(stopping.stop()).isTrue();

            assertThat(stopping.log()).content().doesNotContain("stopping while still leading");
            assertThat(Files.readAllLines(warming.log()).stream()
                            .skip(linesBefore)
                            .takeWhile(line -> !line.contains("warm-up ended")))
                    .noneMatch(line -> line.contains("became leader"));
        }
    }

    private static NodeProcess restartForALongWarmUp(Cluster cluster) {
        NodeProcess node = cluster.node(3);
        node.stop();
        node.set(NodeProcess.WARM_UP_MAX, "10m");
        // The optimizing compiler keeps the warm-up going for a minute or more.
        node.set("_JAVA_OPTIONS", "-XX:TieredStopAtLevel=4");
        node.start();
        eventually(() -> Files.exists(scratch(node).resolve("node-1/raft")));
        cluster.awaitLed();
        return node;
    }

    private static Cluster start(ClusterPlan plan, String name) throws IOException {
        return Cluster.start(plan, Path.of("target", "clusters", name));
    }

    private static Path scratch(NodeProcess node) {
        return node.dataDirectory().resolve("warm-up");
    }

    private static NodeStatus status(Cluster cluster, NodeProcess node) {
        return cluster.nodeStatuses().stream()
                .filter(status -> status.getNodeId().equals(node.id()))
                .findFirst()
                .orElseThrow();
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(WITHIN).until(condition);
    }
}
