package io.sluice.cluster.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.DeliveredFiles;
import io.sluice.cluster.harness.DeliveryLoad;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A day passes on the nodes' clocks while records wait for their delivery. */
@Tag("chaos")
final class ExpiredDeliveriesTest {
    @Test
    @Timeout(300)
    void recordsThatExpireUndeliveredAreCountedOnce(@TempDir Path mount) throws Exception {
        Path bucket = mount.resolve("lake");
        Path root =
                Path.of("target", "clusters", "expired-" + System.nanoTime()).toAbsolutePath();
        try (Cluster cluster = Cluster.prepare(ClusterPlan.ofThree(), root, "n");
                SluiceClient client = cluster.client()) {
            Operator operator = new Operator(cluster);
            start(cluster, bucket, "+0h");
            client.streams().createStream("numbers", 1);
            operator.run("firehose create failing --stream numbers --bucket lake --interval 0");
            operator.run("firehose create buffering --stream numbers --bucket lake --interval 900");
            DeliveryLoad.putNumbers(client, "numbers", 100, 200);
            Awaitility.await()
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .until(() -> !client.firehose()
                            .describe("failing")
                            .getLastError()
                            .isEmpty());
            DeliveryLoad.putNumbers(client, "numbers", 200, 250);
            cluster.nodes().forEach(NodeProcess::kill);

            start(cluster, bucket, "+25h");
            operator.run("firehose create later --stream numbers --bucket lake --interval 0");
            DeliveryLoad.putNumbers(client, "numbers", 0, 10);
            Files.createDirectory(bucket);

            new DeliveredFiles(bucket.resolve("failing")).awaitNumbers(10);
            new DeliveredFiles(bucket.resolve("later")).awaitNumbers(10);
            Awaitility.await().atMost(Cluster.HEALTHY_WITHIN).untilAsserted(() -> {
                Metrics metrics = Metrics.of(cluster);
                assertThat(List.of("failing", "buffering", "later"))
                        .map(name -> metrics.sum("sluice_pipe_expired_records_total", "firehose:" + name))
                        .containsExactly(150.0, 150.0, 0.0);
            });
        }
    }

    private static void start(Cluster cluster, Path bucket, String clockOffset) {
        for (NodeProcess node : cluster.nodes()) {
            node.set("SLUICE_FIREHOSE_BUCKETS", "[{name: lake, location: '" + bucket + "'}]");
            node.fakeWallClock("FAKETIME", clockOffset);
            node.start();
        }
        cluster.awaitLed();
    }
}
