package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.TabletStatus;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.FaultRun;
import io.sluice.cluster.harness.Leaders;
import io.sluice.cluster.harness.Nemesis;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.SmallDisk;
import io.sluice.cluster.harness.WorkloadPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leader whose disk is full gives way to the others, and is whole again when there is space. */
@Tag("faults")
final class DiskFullTest {
    private static final int DISK_MEGABYTES = 768;

    /** Three rounds of the balance of leads, which must not hand a lead to the full node. */
    private static final Duration FULL = Duration.ofSeconds(6);

    private static final Duration STALL_MAX = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Path DIRECTORY = Path.of("target", "clusters", "DiskFullTest");

    @Test
    void oneFullDiskLosesNothingAndStallsBriefly() throws Exception {
        try (SmallDisk disk = SmallDisk.mount(
                        DIRECTORY.resolveSibling("DiskFullTest-disk").toAbsolutePath(), DISK_MEGABYTES);
                Cluster cluster = Cluster.start(ClusterPlan.ofThree().withData(2, disk.directory()), DIRECTORY)) {
            FaultRun run = new FaultRun(cluster, "disk-full", WorkloadPlan.unruly(9));

            FaultRun.Report report = run.run(load -> {
                NodeProcess full = cluster.node(2);
                Leaders.gather(cluster, full);
                Path ballast = Nemesis.fillDisk(disk.directory());
                awaitNoLead(cluster, full);
                load.runFor(FULL);
                assertThat(led(cluster, full)).as("leads of the full node").isEmpty();
                FaultRun.awaitProgress(load);
                Files.delete(ballast);
            });

            assertThat(report.longestStall()).isLessThan(STALL_MAX);
        }
    }

    private static void awaitNoLead(Cluster cluster, NodeProcess node) {
        await("no lead of " + node)
                .atMost(Cluster.HEALTHY_WITHIN)
                .pollInterval(POLL)
                .until(() -> cluster.tablets().stream()
                                .noneMatch(tablet -> tablet.getLeaderNodeId().isEmpty())
                        && led(cluster, node).isEmpty());
    }

    private static List<TabletStatus> led(Cluster cluster, NodeProcess node) {
        return cluster.tablets().stream()
                .filter(tablet -> tablet.getLeaderNodeId().equals(node.id()))
                .toList();
    }
}
