package io.sluice.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.OutgoingRecord;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.FaultRun;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.MixedLoad;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.NumberedWrites;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Placements;
import io.sluice.cluster.harness.Release;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Five nodes of a release in which each held everything are upgraded, grow, and lose a zone and then the majority. */
@Tag("release")
final class ScaleOutTest {
    private static final List<String> ZONES = List.of("a", "b", "c");
    private static final long MB = 1_000_000;

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(() -> ClusterPlan.of(5)
            .with("SLUICE_CLUSTER_DATA_TABLETS", "5")
            .with("SLUICE_RAFT_SNAPSHOT_INTERVAL", "5s")
            .with("SLUICE_RAFT_LOG_ENTRIES_KEPT", "0")
            .running(Release.FORMAT_4.node()));

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);
    private final Placements placements = new Placements(cluster);

    @Test
    @Timeout(2400)
    void moreNodesCarryMore() throws Exception {
        MixedLoad.run(cluster, "upgrade", load -> {
            cluster.nodes().forEach(NodeProcess::stop);
            cluster.nodes().forEach(node -> node.install(Optional.empty()));
            cluster.nodes().forEach(NodeProcess::start);
            cluster.awaitLed();
            operator.run("cluster finalize");
        });
        assertThat(placements.holders(1)).hasSize(5);
        put100Megabytes("warm");
        operator.run("stream delete warm");
        put100Megabytes("five");
        operator.run("cluster replicas 3");
        operator.awaitSettled();
        long moves = placements.logged("planning a move");
        assertThat(put100Megabytes("three")).isBetween(280 * MB, 320 * MB);
        assertThat(placements.logged("planning a move")).isEqualTo(moves);

        MixedLoad.run(cluster, "growth", load -> addSixthNode());
        cancelACopy();
        assignZones();
        MixedLoad.run(cluster, "zone", load -> {
            List<NodeProcess> zone = List.of(cluster.node(1), cluster.node(4));
            zone.forEach(NodeProcess::kill);
            FaultRun.awaitProgress(load);
            for (NodeProcess node : zone) {
                placements.awaitEmptied(node);
                operator.run("node remove --timeout 120 " + node);
                cluster.forget(node);
            }
            cluster.node(1).kill();
            FaultRun.awaitProgress(load);
        });
        recoverFromTwoSurvivors();
    }

    /** Returns by how much the segment files of all nodes grow. */
    private long put100Megabytes(String stream) throws InterruptedException {
        try (SluiceClient client = cluster.client()) {
            client.streams().createStream(stream, 15);
            long bytesBefore = segmentBytes();
            Map<NodeProcess, Duration> before =
                    cluster.nodes().stream().collect(Collectors.toMap(node -> node, NodeProcess::cpuTime));
            for (int first = 0; first < 100_000; first += 500) {
                client.streams()
                        .putAll(
                                stream,
                                IntStream.range(first, first + 500)
                                        .mapToObj(key -> OutgoingRecord.of("k" + key, "x".repeat(1_000)))
                                        .toList());
            }
            List<Long> cpuMillis = cluster.nodes().stream()
                    .map(node -> node.cpuTime().minus(before.get(node)).toMillis())
                    .toList();
            long bytes = segmentBytes() - bytesBefore;
            System.out.println(stream + ": " + bytes / MB + " MB of segments, CPU ms " + cpuMillis);
            return bytes;
        }
    }

    private long segmentBytes() throws InterruptedException {
        placements.until(
                "flushed rows",
                () -> cluster.tablets().stream()
                        .flatMap(tablet -> tablet.getReplicasList().stream())
                        .allMatch(replica -> replica.getSnapshotIndex() == replica.getCommitIndex()));
        return (long) Metrics.of(cluster).sum("sluice_tablet_store_bytes", "where=\"segment\"");
    }

    private void addSixthNode() throws Exception {
        NodeProcess added = cluster.prepareNode("n6", 6);
        added.install(Optional.empty());
        added.set("SLUICE_CLUSTER_COPY_BYTES_PER_SECOND", "4MB");
        double before = fetchedBytesAfterStart(added);
        assertThat(operator.run("node add --timeout 300 " + added.place())).contains("MiB): copying", "n6 is active");
        assertThat(placements.dataTabletsOf(added)).hasSize(3);
        System.out.println("fetched: "
                + (long) (Metrics.of(cluster).sum("sluice_snapshot_fetched_bytes_total") - before) / MB + " MB");
    }

    private double fetchedBytesAfterStart(NodeProcess added) {
        added.start();
        return await().atMost(Cluster.HEALTHY_WITHIN)
                .ignoreExceptions()
                .until(() -> Metrics.of(cluster).sum("sluice_snapshot_fetched_bytes_total"), any -> true);
    }

    private void cancelACopy() {
        NodeProcess slow = cluster.node("n6");
        int tablet = IntStream.rangeClosed(1, 5)
                .filter(number -> !placements.holders(number).contains(slow))
                .findFirst()
                .orElseThrow();
        List<NodeProcess> holders = placements.holders(tablet);
        placements.beginMove(tablet, holders.get(0), slow);
        placements.until("a running copy", () -> cluster.placement().getMoves(0).getCopiedBytes() > 2 * MB);
        operator.run("tablet cancel " + tablet);
        operator.awaitSettled();
        assertThat(placements.holders(tablet)).isEqualTo(holders);
    }

    private void assignZones() {
        for (int number = 1; number <= 6; number++) {
            NodeProcess node = cluster.node(number);
            node.kill();
            node.set("SLUICE_CLUSTER_ZONE", ZONES.get(number % 3));
            node.set("SLUICE_CLUSTER_REPAIR_AFTER", "15s");
            node.set("SLUICE_CLUSTER_COPY_BYTES_PER_SECOND", "100MB");
        }
        operator.awaitSettled();
        placements.until(
                "a replica in each zone",
                () -> IntStream.rangeClosed(1, 6)
                        .allMatch(tablet -> placements.holders(tablet).stream()
                                        .map(node -> cluster.nodes().indexOf(node) % 3)
                                        .distinct()
                                        .count()
                                == 3));
        operator.awaitSettled();
        assertThat(cluster.placement().getWarningsList()).isEmpty();
    }

    private void recoverFromTwoSurvivors() {
        try (NumberedWrites writes = new NumberedWrites(cluster, "kept")) {
            writes.awaitMore();
            int written = writes.finish();
            assertThat(cluster.awaitConverged()).isEmpty();
            NodeProcess last = placements.outsiders(1).get(0);
            String other = cluster.otherThan(last).dataDirectory().toString();
            cluster.nodes().stream().filter(node -> node != last).forEach(cluster::forget);
            last.kill();
            assertThat(last.run("--recover-alone").output()).contains("there is no replica of t1");
            assertThat(last.run("--recover-alone", "--with", other, "--accept-data-loss")
                            .output())
                    .contains("Prepared");
            operator.awaitSettled();
            writes.check(cluster, written, written);
        }
    }
}
