package io.sluice.cluster.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.TabletStatus;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.FaultRun;
import io.sluice.cluster.harness.FaultyDisk;
import io.sluice.cluster.harness.Leaders;
import io.sluice.cluster.harness.MixedLoad;
import io.sluice.cluster.harness.Nemesis;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.NumberedWrites;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Placements;
import io.sluice.cluster.harness.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * Faults of processes, disks and clocks. A backup follows the cluster through all of them, and is restored at the end.
 */
@Tag("chaos")
@Timeout(value = 13, unit = TimeUnit.HOURS)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.MethodName.class)
final class MachineChaosTest {
    private static final Path HOME = Path.of("target", "clusters", "chaos").toAbsolutePath();
    private static final Duration FAULT = Duration.ofSeconds(5);
    private static final Duration THREE_BALANCING_ROUNDS = Duration.ofSeconds(6);
    private static final Duration SOAK = Duration.ofMinutes(Integer.getInteger("soak.minutes", 1));

    private final List<FaultyDisk> disks = new ArrayList<>();
    private final Cluster cluster;
    private final Operator operator;
    private final NumberedWrites writes;
    private final Path backups;
    private Process backup;

    MachineChaosTest() throws IOException {
        ClusterPlan plan = ClusterPlan.ofThree()
                .with("SLUICE_RAFT_SNAPSHOT_INTERVAL", "10s")
                .with("SLUICE_RAFT_SLOW_DISK_PAUSE", "20s");
        for (int number = 1; number <= 3; number++) {
            FaultyDisk disk = new FaultyDisk(HOME.resolve("disk" + number), 1_500);
            disks.add(disk);
            plan = plan.withData(number, disk.directory().resolve("data"));
        }
        cluster = Cluster.start(plan, HOME.resolve("cluster"));
        operator = new Operator(cluster);
        writes = new NumberedWrites(cluster, "numbered");
        backups = cluster.directory().resolve("backups");
        backup = follow();
    }

    private Process follow() throws IOException {
        return operator.start("backup create --follow --log-interval 2s --snapshot-interval 3m --keep 2 " + backups);
    }

    @BeforeEach
    void settle() {
        operator.awaitSettled();
    }

    @AfterAll
    void end() throws IOException {
        backup.destroyForcibly();
        writes.close();
        cluster.close();
        for (FaultyDisk disk : disks) {
            disk.close();
        }
    }

    @Test
    @Tag("ci")
    void fault02PowerLoss() throws Exception {
        runCrashes("power", load -> {
            for (int count = 1; count <= 3; count++) {
                cutPower(leaderFirst(load, count));
                recover(load);
            }
            backup.destroyForcibly();
            backup = follow();
        });
    }

    @Test
    void fault06Clocks() throws Exception {
        NodeProcess node = cluster.node(1);
        Path clock = fakeClock(node, "+0");
        node.stop();
        operator.awaitSettled();
        try {
            run("clocks", load -> {
                for (String offset : List.of("+10m", "-10m", "+10m", "2020-01-01 00:00:00")) {
                    Files.writeString(clock, offset);
                    load.runFor(FAULT);
                    assertThat(Math.abs(cluster.nodeStatuses().get(0).getClockDifferenceMillis()))
                            .isGreaterThan(500_000);
                }
                Files.writeString(clock, "+0");
            });
        } finally {
            node.set("LD_PRELOAD", "");
            node.kill();
        }
    }

    @Test
    void fault07FullDisk() throws Exception {
        run("full", load -> {
            NodeProcess full = leader(load);
            Leaders.gather(cluster, full);
            Path ballast = Nemesis.fillDisk(disk(full).directory());
            Awaitility.await("other leaders than " + full)
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .until(this::leaders, leaders -> !leaders.contains("") && !leaders.contains(full.id()));
            load.runFor(THREE_BALANCING_ROUNDS);
            assertThat(leaders()).doesNotContain(full.id());
            FaultRun.awaitProgress(load);
            load.awaitEveryOperation();
            Files.delete(ballast);
        });
    }

    @Test
    void fault08InputOutputErrors() throws Exception {
        run("eio", load -> {
            NodeProcess node = leader(load);
            disk(node).fail();
            Awaitility.await("the node to stop itself")
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .until(() -> !node.isAlive());
            disk(node).remount();
        });
    }

    @Test
    void fault09BitRot() throws Exception {
        run("rot", load -> {
            NodeProcess node = cluster.node(3);
            for (String kind : List.of("log_.*", ".*\\.sst", "MANIFEST-.*", "CURRENT")) {
                node.stop();
                flipBits(node.dataDirectory().resolve("raft"), kind);
                Placements logs = new Placements(cluster);
                long replaced = logs.logged("replaced a damaged replica");
                node.start();
                logs.until(
                        "the repair of a damaged " + kind,
                        () -> logs.logged("replaced a damaged replica") > replaced
                                && operator.attempt("status --check").exitCode() == 0);
                assertThat(node.isAlive()).isTrue();
                recover(load);
            }
        });
    }

    @Test
    void fault10StalledDisk() throws Exception {
        run("stall", load -> {
            NodeProcess node = leader(load);
            disk(node).whileStalled(() -> {
                load.runFor(FAULT);
                FaultRun.awaitProgress(load);
                Commands.Result status = operator.attempt("status --check");
                assertThat(status.exitCode()).isEqualTo(4);
                assertThat(status.output()).contains(node.id() + " leads only where no other node can");
            });
            assertThat(node.log()).content().contains("this node cannot serve, giving up the leadership");
            load.runFor(THREE_BALANCING_ROUNDS);
            assertThat(leaders()).doesNotContain(node.id());
            Awaitility.await(node + " to lead again")
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .until(this::leaders, leaders -> leaders.contains(node.id()));
        });
    }

    @Test
    void fault11NoFileDescriptors() throws Exception {
        run("descriptors", load -> {
            NodeProcess node = leader(load);
            Commands.run("prlimit", "--pid", Long.toString(node.pid()), "--nofile=3");
            load.runFor(FAULT.multipliedBy(3));
            FaultRun.awaitProgress(load);
            node.kill();
        });
    }

    @Test
    void fault18ThreeFaultsAtOnce() throws Exception {
        Random random = new Random(Long.getLong("soak.seed", 18));
        run("combined", load -> {
            for (long end = System.nanoTime() + SOAK.toNanos(); System.nanoTime() - end < 0; ) {
                List<NodeProcess> nodes = new ArrayList<>(cluster.nodes());
                Collections.shuffle(nodes, random);
                Runnable wait = () -> load.runFor(Duration.ofMillis(random.nextInt(3_000)));
                disk(nodes.get(0)).whileStalled(() -> {
                    wait.run();
                    nodes.get(1).whilePaused(() -> {
                        cutPower(nodes.subList(2, 3));
                        wait.run();
                    });
                });
                recover(load);
            }
        });
    }

    @Test
    void fault20TheYear2038() throws Exception {
        try (Cluster late = Cluster.prepare(ClusterPlan.ofThree(), HOME.resolve("2038"), "n")) {
            long overflow = Instant.now().getEpochSecond() + 60;
            for (NodeProcess node : late.nodes()) {
                fakeClock(node, "+" + (Integer.MAX_VALUE - overflow));
            }
            new Operator(late).awaitSettled();
            MixedLoad.run(
                    late,
                    "year2038",
                    load -> load.runFor(Duration.ofSeconds(
                                    Math.max(0, overflow - Instant.now().getEpochSecond()))
                            .plus(FAULT)));
        }
    }

    /** Fault 17. The first start of the restored node is killed while it replays. */
    @Test
    void theBackupThatFollowedAllFaultsIsWhole() throws Exception {
        writes.setPaused(false);
        writes.awaitMore();
        int written = writes.finish();
        Instant time = Instant.now().plusSeconds(1);
        assertThat(backup.isAlive()).isTrue();
        try (Cluster restored = Cluster.prepare(ClusterPlan.ofOne(), HOME.resolve("restored"), "r")) {
            NodeProcess node = restored.node(1);
            Awaitility.await()
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .untilAsserted(() ->
                            operator.run("backup restore --time " + time + " " + backups + " " + node.dataDirectory()));
            node.start();
            Awaitility.await()
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> Files.exists(node.dataDirectory().resolve("raft")));
            node.kill();
            new Operator(restored).awaitSettled();
            writes.check(restored, written, written);
            System.out.println("restored " + written + " numbers of each kind");
        }
    }

    private void run(String name, FaultRun.Faults faults) throws Exception {
        writes.setPaused(false);
        MixedLoad.run(cluster, name, load -> {
            faults.make(load);
            writes.setPaused(true);
        });
    }

    /** A node that ends by itself after its restart would go unnoticed otherwise, because it is started again. */
    private void runCrashes(String name, FaultRun.Faults faults) throws Exception {
        List<String> before = cluster.reasonsForEnding();
        try {
            run(name, faults);
        } finally {
            assertThat(cluster.reasonsForEnding())
                    .as("nodes that ended by themselves")
                    .isEqualTo(before);
        }
    }

    private void cutPower(List<NodeProcess> nodes) {
        nodes.forEach(NodeProcess::pause);
        nodes.forEach(node -> disk(node).fail());
        nodes.forEach(NodeProcess::kill);
        nodes.forEach(node -> disk(node).remount());
    }

    private static Path fakeClock(NodeProcess node, String offset) throws IOException {
        Path file = Files.writeString(Path.of(node.log() + ".clock"), offset);
        node.fakeWallClock("FAKETIME_TIMESTAMP_FILE", file.toString());
        node.set("FAKETIME_CACHE_DURATION", "1");
        return file;
    }

    private static void flipBits(Path directory, String names) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(path -> path.getFileName().toString().matches(names))
                    .toList()) {
                byte[] bytes = Files.readAllBytes(file);
                if (bytes.length > 0) {
                    bytes[bytes.length / 2] ^= 1;
                    Files.write(file, bytes);
                }
            }
        }
    }

    private void recover(Workload load) {
        operator.awaitSettled();
        FaultRun.awaitProgress(load);
    }

    /** The id of each tablet's leader; empty where it has none. */
    private List<String> leaders() {
        return cluster.tablets().stream().map(TabletStatus::getLeaderNodeId).toList();
    }

    private NodeProcess leader(Workload load) {
        return cluster.leaderOf(load.queueUrl());
    }

    private List<NodeProcess> leaderFirst(Workload load, int count) {
        return Stream.concat(Stream.of(leader(load)), cluster.nodes().stream())
                .distinct()
                .limit(count)
                .toList();
    }

    private FaultyDisk disk(NodeProcess node) {
        return disks.get(cluster.nodes().indexOf(node));
    }
}
