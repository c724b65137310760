package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.ReplicaStatus;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.ShardReader;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.Leaders;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.RaftLogs;
import io.sluice.cluster.harness.SharedCluster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The files of a stream on real nodes: a follower that was away, damage, and deletion. */
@Tag("faults")
final class SegmentFilesTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared(SharedCluster.SHORT_LOGS);

    private static final String STREAM = "files";
    private static final String LOG_HEADER = "RaftLog1";
    private static final int RECORD_BYTES = 1 << 20;
    private static final int BEFORE = 90;
    private static final int MISSED = 60;

    private final Cluster cluster = CLUSTER.get();

    @AutoClose
    private final SluiceClient client = cluster.client();

    @Test
    @Timeout(600)
    void aFollowerFetchesWhatItMissedAndDamageIsRepaired() throws Exception {
        cluster.awaitNoResources();
        client.streams().createStream(STREAM, 1);
        put(0, BEFORE);
        assertThat(cluster.awaitConverged()).isEmpty();
        for (NodeProcess node : cluster.nodes()) {
            eventually(() -> hasLinkedLogFile(node));
        }
        NodeProcess follower = cluster.follower();
        long committed = cluster.busiest().getReplicasList().stream()
                .mapToLong(ReplicaStatus::getAppliedIndex)
                .max()
                .orElseThrow();
        follower.kill();
        put(BEFORE, BEFORE + MISSED);
        eventually(() -> RaftLogs.purgedUpTo(cluster.leader(), cluster.busiest().getTabletId()) > committed + 5);
        follower.start();
        cluster.awaitLed();
        assertThat(cluster.awaitConverged()).isEmpty();
        assertThat(Metrics.of(cluster).sum("sluice_snapshot_fetched_bytes_total") / RECORD_BYTES)
                .isBetween(MISSED - 1.0, 2.0 * MISSED);

        // Only the leader's reads meet its damage, so the balancer must not give the lead to the returned node.
        NodeProcess leader = cluster.leader();
        List<NodeProcess> others =
                cluster.nodes().stream().filter(node -> node != leader).toList();
        others.forEach(node -> Leaders.drain(cluster, node, true));
        Leaders.gather(cluster, leader);
        List<Path> damaged = segments(leader);
        Files.delete(damaged.get(0));
        Files.write(damaged.get(1), new byte[(int) Files.size(damaged.get(1))]);
        ShardReader reader = client.streams().read(STREAM, "0", StartPosition.oldest());
        for (int number = 0; number < BEFORE + MISSED; number++) {
            assertThat(reader.poll(1).get(0).data()).isEqualTo(record(number).data());
        }
        eventually(() -> Metrics.of(cluster).sum("sluice_segment_repairs_total", "outcome=\"repaired\"") > 0);
        assertThat(Files.readString(leader.log()))
                .containsAnyOf(
                        damaged.get(0).getFileName().toString(),
                        damaged.get(1).getFileName().toString());

        others.forEach(node -> Leaders.drain(cluster, node, false));
        client.streams().deleteStream(STREAM);
        for (NodeProcess node : cluster.nodes()) {
            eventually(() -> segments(node).isEmpty());
        }
    }

    private void put(int from, int to) {
        IntStream.range(from, to).forEach(number -> client.streams().put(STREAM, record(number)));
    }

    private static OutgoingRecord record(int number) {
        byte[] data = new byte[RECORD_BYTES];
        new Random(number).nextBytes(data);
        return OutgoingRecord.of("k", data);
    }

    private static List<Path> segments(NodeProcess node) {
        return Directories.files(node.dataDirectory(), ".*\\.seg").stream()
                .filter(file -> file.toString().contains("/rows/"))
                .toList();
    }

    private static boolean hasLinkedLogFile(NodeProcess node) throws IOException {
        for (Path file : segments(node)) {
            try (InputStream in = Files.newInputStream(file)) {
                if (new String(in.readNBytes(LOG_HEADER.length()), StandardCharsets.ISO_8859_1).equals(LOG_HEADER)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static void eventually(Callable<Boolean> condition) {
        Awaitility.await().atMost(Cluster.HEALTHY_WITHIN.multipliedBy(2)).until(condition);
    }
}
