package io.sluice.cluster.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.StatusRuntimeException;
import io.sluice.api.v1.PurgeQueueRequest;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Requests;
import io.sluice.cluster.harness.SmallDisk;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Backlogs that grew together share their files. Three nodes rewrite those at once, on one full disk. */
@Tag("storage")
final class SharedFilesTest {
    private static final int DISK_MEGABYTES = 1_536;
    private static final int QUEUES = 6;
    private static final int BACKLOG_MEGABYTES = 40;
    private static final long LEFT_BYTES = 200_000_000;
    private static final String BODY = "x".repeat(100_000);
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final Path DIRECTORY = Path.of("target", "clusters", "SharedFilesTest");

    @Test
    void garbageIsShownAndPurgingAThirdOfTheBacklogsLetsSendsResume() throws Exception {
        try (SmallDisk disk = SmallDisk.mount(
                        DIRECTORY.resolveSibling("SharedFilesTest-disk").toAbsolutePath(), DISK_MEGABYTES);
                Cluster cluster = Cluster.start(plan(disk.directory()), DIRECTORY)) {
            Endpoint endpoint = cluster.endpoints().get(0);
            List<String> queues = new ArrayList<>();
            for (int i = 0; i < QUEUES; i++) {
                queues.add(cluster.createQueue("backlog-" + i, Map.of()));
            }
            for (int megabytes = 0; megabytes < BACKLOG_MEGABYTES; megabytes++) {
                queues.forEach(url -> Requests.sendTen(endpoint, url, BODY));
            }
            await("rows on disk").atMost(DEADLINE).until(() -> isFlushed(Metrics.of(cluster)));
            fillWithOtherData(disk.directory());
            await("full disks").atMost(DEADLINE).until(() -> Metrics.of(cluster).sum("sluice_disk_full") == 3);

            for (String url : queues.subList(0, QUEUES / 3)) {
                var unused = endpoint.queues()
                        .purgeQueue(
                                PurgeQueueRequest.newBuilder().setQueueUrl(url).build());
            }

            await("space for a send")
                    .atMost(DEADLINE)
                    .ignoreExceptionsInstanceOf(StatusRuntimeException.class)
                    .until(() -> !Requests.send(endpoint, queues.get(0), "there is space")
                            .isEmpty());
            assertThat(cluster.nodes()).allMatch(NodeProcess::isAlive);
            assertThat(cluster.awaitConverged()).isEmpty();
        }
    }

    @Test
    void aDiskWithRoomKeepsTheGarbageAndShowsIt() throws Exception {
        ClusterPlan plan = ClusterPlan.ofOne()
                .with("SLUICE_CLUSTER_DATA_TABLETS", "1")
                .with("SLUICE_RAFT_SNAPSHOT_INTERVAL", "5s");
        try (Cluster cluster = Cluster.start(plan, DIRECTORY.resolveSibling("SharedFilesTest-garbage"))) {
            Endpoint endpoint = cluster.endpoints().get(0);
            String purged = cluster.createQueue("purged", Map.of());
            String kept = cluster.createQueue("kept", Map.of());
            for (int round = 0; round < 10; round++) {
                List.of(purged, kept, kept).forEach(url -> Requests.sendTen(endpoint, url, BODY));
            }
            await("rows on disk").atMost(DEADLINE).until(() -> isFlushed(Metrics.of(cluster)));
            Operator operator = new Operator(cluster);
            assertThat(operator.run("status")).doesNotContain("garbage");

            var unused = endpoint.queues()
                    .purgeQueue(
                            PurgeQueueRequest.newBuilder().setQueueUrl(purged).build());

            await("garbage")
                    .atMost(DEADLINE)
                    .until(() -> Metrics.of(cluster).sum("sluice_tablet_garbage_bytes") >= 10_000_000);
            await("garbage in the status")
                    .atMost(DEADLINE)
                    .until(() -> operator.run("status").contains("when its disk is low: n1 9 MiB"));
        }
    }

    private static ClusterPlan plan(Path disk) {
        return ClusterPlan.ofThree()
                .with("SLUICE_CLUSTER_DATA_TABLETS", "2")
                // Of a small disk the log takes a small part.
                .with("SLUICE_RAFT_LOG_ENTRIES_KEPT", "20")
                .with("SLUICE_RAFT_SNAPSHOT_INTERVAL", "5s")
                .withData(1, disk.resolve("n1"))
                .withData(2, disk.resolve("n2"))
                .withData(3, disk.resolve("n3"));
    }

    private static boolean isFlushed(Metrics metrics) {
        return metrics.sum("sluice_tablet_flushed") >= metrics.sum("sluice_tablet_applied");
    }

    private static void fillWithOtherData(Path disk) throws IOException {
        try (OutputStream out = Files.newOutputStream(disk.resolve("ballast"))) {
            while (disk.toFile().getUsableSpace() > LEFT_BYTES) {
                out.write(new byte[1 << 20]);
            }
        }
    }
}
