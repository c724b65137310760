package io.sluice.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.MixedLoad;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Placements;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Kills the nodes whose disks a move changes at each of its steps, under load. The loss of a leader is left to the
 * randomized test.
 */
@Tag("operations")
final class MoveFaultsTest {
    /** What the nodes log as a move goes on. The first stands for the moment when it is recorded. */
    private static final List<String> STEPS =
            List.of("", "created a replica of t1", "changing voters tablet=t1", "ended a move tablet=t1");

    /** A node that keeps restarting for that long would lose its replicas, and the test restarts one often. */
    @RegisterExtension
    static final ClusterExtension CLUSTER =
            ClusterExtension.of(() -> ClusterPlan.of(5).with("SLUICE_CLUSTER_REPAIR_AFTER", "1h"));

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);
    private final Placements placements = new Placements(cluster);

    private enum Party {
        RECEIVER,
        GIVER
    }

    @BeforeEach
    void stopBalancing() {
        placements.until("five data tablets", () -> cluster.tablets().size() == 6);
        operator.awaitSettled();
        operator.run("cluster balance off");
    }

    @Test
    @Timeout(2400)
    void everyMoveEndsAndNothingIsLost() throws Exception {
        MixedLoad.run(cluster, "moves", load -> {
            for (String step : STEPS) {
                for (Party party : Party.values()) {
                    moveAndKill(step, party);
                }
            }
        });
    }

    private void moveAndKill(String step, Party party) throws IOException {
        NodeProcess leader = placements.leaderOf(1);
        NodeProcess from = placements.holders(1).stream()
                .filter(node -> node != leader)
                .findFirst()
                .orElseThrow();
        NodeProcess to = placements.outsiders(1).get(0);
        NodeProcess victim = party == Party.RECEIVER ? to : from;
        long before = placements.logged(step);
        placements.beginMove(1, from, to);
        await(step)
                .atMost(Cluster.HEALTHY_WITHIN)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> step.isEmpty() || placements.logged(step) > before);
        victim.kill();
        operator.awaitSettled();
        assertThat(placements.holders(1))
                .as("%s killed at '%s'", party, step)
                .contains(to)
                .doesNotContain(from);
        assertThat(placements.logged("sluice-node: "))
                .as("nodes that ended by themselves")
                .isZero();
    }

    @Test
    @Timeout(900)
    void movesThereAndBackLeakNothing() throws Exception {
        NodeProcess one = placements.holders(2).get(0);
        NodeProcess other = placements.outsiders(2).get(0);
        List<Map<String, Double>> rounds = new ArrayList<>();
        for (int round = 0; round < 10; round++) {
            placements.beginMove(2, one, other);
            operator.awaitSettled();
            placements.beginMove(2, other, one);
            operator.awaitSettled();
            Metrics metrics = Metrics.of(cluster);
            rounds.add(Map.of(
                    "threads",
                    metrics.sum("jvm_threads_live_threads"),
                    "files",
                    (double) openFilesButTables(),
                    "buffer bytes",
                    metrics.sum("jvm_buffer_memory_used_bytes")));
        }
        // Less than what each of 16 moves would leave behind.
        Map.of("threads", 32, "files", 16, "buffer bytes", 48 << 20).forEach((name, slack) -> {
            List<Double> values =
                    rounds.stream().map(round -> round.getOrDefault(name, 0.0)).toList();
            System.out.println(name + ": " + values);
            assertThat(values.get(9)).as(name).isPositive().isLessThan(values.get(1) + slack);
        });
    }

    /** Each flush of RocksDB adds table files. Those that are deleted but still open do count. */
    private long openFilesButTables() {
        return cluster.nodes().stream()
                .flatMap(node -> Commands.attempt("ls", "-l", "/proc/" + node.pid() + "/fd")
                        .output()
                        .lines())
                .filter(line -> !line.endsWith(".sst"))
                .count();
    }
}
