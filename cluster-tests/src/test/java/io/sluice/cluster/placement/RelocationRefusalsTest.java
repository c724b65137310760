package io.sluice.cluster.placement;

import static io.sluice.cluster.harness.Relocations.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.Relocation;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Placements;
import io.sluice.cluster.harness.Refusal;
import io.sluice.cluster.harness.Relocations;
import io.sluice.cluster.harness.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A relocation that does not fit is refused before it begins. */
@Tag("operations")
@Timeout(300)
final class RelocationRefusalsTest {
    private static final Path ROOT =
            Path.of("target", "clusters", "relocation-refusals").toAbsolutePath();
    private static final long MB = 1 << 20;

    @Test
    void theCopyMustFitAboveTheReserveOfTheDisk() throws IOException {
        try (SmallDisk disk = SmallDisk.mount(ROOT.resolve("disk"), 1_000);
                Cluster cluster = start(ClusterPlan.ofOne()
                        .withData(1, disk.directory().resolve("data"))
                        .with("SLUICE_RAFT_FREE_BYTES_MIN", "200MB"));
                SluiceClient client = cluster.client()) {
            NumberedBacklog backlog = new NumberedBacklog(client, "large").fill(1_000, 100_000);
            client.queues().createQueue("small");
            Path ballast = disk.directory().resolve("ballast");
            long bytes = Files.getFileStore(disk.directory()).getUsableSpace() - 280 * MB;
            Commands.run("fallocate", "-l", Long.toString(bytes), ballast.toString());
            Placements placements = new Placements(cluster);
            placements.until(
                    "a fuller disk", () -> cluster.nodeStatuses().getFirst().getDiskFreeBytes() < 290 * MB);

            assertRefused(cluster, "large", "the disk of n1", "has no room for a copy of the queue");
            new Relocations(cluster).complete(request("small", true));

            Files.delete(ballast);
            placements.until("room", () -> cluster.nodeStatuses().getFirst().getDiskFreeBytes() > 500 * MB);
            new Relocations(cluster).complete(request("large", true));
            backlog.assertWhole();
        }
    }

    /** The heap allows seven replicas: those of the catalog, of five shared tablets, and one more. */
    @Test
    void aNewTabletMustFitTheMemory() throws IOException {
        assertOnlyOneFits(
                ClusterPlan.ofOne().withHeap(112).with("SLUICE_CLUSTER_DATA_TABLETS", "5"),
                "the memory of n1 allows only 7 replicas");
    }

    @Test
    void aDedicatedTabletMustFitTheQuota() throws IOException {
        assertOnlyOneFits(
                ClusterPlan.ofOne().with("SLUICE_CLUSTER_DEDICATED_TABLETS_PER_ACCOUNT", "1"),
                "has a quota of 1 dedicated tablets");
    }

    private static void assertOnlyOneFits(ClusterPlan plan, String reason) throws IOException {
        try (Cluster cluster = start(plan)) {
            Relocations relocations = new Relocations(cluster);
            cluster.createQueue("first", Map.of());
            cluster.createQueue("second", Map.of());
            relocations.complete(request("first", true));
            assertRefused(cluster, "second", reason);
            relocations.complete(request("first", false));
            relocations.complete(request("second", true));
        }
    }

    private static void assertRefused(Cluster cluster, String queue, String... reason) {
        Relocations relocations = new Relocations(cluster);
        Relocation before = relocations.last();
        assertThat(Refusal.of(() -> relocations.begin(request(queue, true))).text())
                .contains(reason);
        assertThat(relocations.last()).isEqualTo(before);
        assertThat(new Placements(cluster).ownedBy("queue " + queue)).isEmpty();
    }

    private static Cluster start(ClusterPlan plan) throws IOException {
        Cluster cluster = Cluster.start(plan, ROOT.resolve("nodes"));
        new Operator(cluster).awaitSettled();
        return cluster;
    }
}
