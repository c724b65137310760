package io.sluice.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.OutgoingRecord;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Placements;
import io.sluice.cluster.harness.SmallDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A fourth node joins. Its disk could hold each tablet, but only by using the space that the node must keep free. */
@Tag("operations")
final class DiskReserveTest {
    private static final Path ROOT =
            Path.of("target", "clusters", "disk-reserve").toAbsolutePath();
    private static final int TABLETS = 3;
    private static final int TABLET_MEGABYTES = 100;
    private static final int DISK_MEGABYTES = 1_000;
    private static final int RESERVE_MEGABYTES = DISK_MEGABYTES - TABLET_MEGABYTES / 2;

    @Test
    @Timeout(600)
    void noReplicaIsCopiedIntoTheReserve() throws IOException {
        Directories.delete(ROOT);
        try (SmallDisk disk = SmallDisk.mount(ROOT.resolve("disk"), DISK_MEGABYTES);
                Cluster cluster =
                        Cluster.start(ClusterPlan.ofThree().withData(4, disk.directory()), ROOT.resolve("nodes"))) {
            fillEachTablet(cluster);
            Operator operator = new Operator(cluster);
            NodeProcess fourth = cluster.prepareNode("n4", 4);
            fourth.set("SLUICE_RAFT_FREE_BYTES_MIN", RESERVE_MEGABYTES + "MB");
            fourth.start();

            operator.run("node add --no-wait " + fourth.place());
            operator.awaitSettled();

            assertThat(new Placements(cluster).logged("planning a move")).isZero();
            assertThat(operator.attempt("tablet move 1 n1 n4").output()).contains("the disk of n4 has no room");
        }
    }

    private static void fillEachTablet(Cluster cluster) {
        try (SluiceClient client = cluster.client()) {
            // A stream gets only the tablets that are ready, which in a new cluster need not be all.
            new Placements(cluster).until("a queue on every data tablet", () -> {
                client.queues().createQueue("probe-" + UUID.randomUUID());
                return cluster.tablets().stream().skip(1).allMatch(tablet -> tablet.getResources() > 0);
            });
            client.streams().createStream("bulk", TABLETS);
            for (int number = 0; number < TABLETS * TABLET_MEGABYTES * 2; number++) {
                byte[] halfMegabyte = new byte[1 << 19];
                new SplittableRandom(number).nextBytes(halfMegabyte);
                client.streams().put("bulk", OutgoingRecord.of("key" + number, halfMegabyte));
            }
        }
    }
}
