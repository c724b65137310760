package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamReader;
import io.sluice.client.StreamRecord;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.ClustersInTurn;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.NumberedWrites;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.S3Server;
import io.sluice.cluster.harness.Topics;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Backups of a cluster under load, restored into clusters of other names and sizes. */
@Tag("operations")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class BackupTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.ofThree();

    private final Cluster cluster = CLUSTER.get();

    @Test
    @Order(ClustersInTurn.KILLS_NODES)
    @Timeout(600)
    @Tag("ci")
    void aQueueThatWasDeletedComesBackAsItWasJustBefore() throws Exception {
        Operator operator = new Operator(cluster);
        Path backups = cluster.directory().resolve("backups");
        try (SluiceClient client = cluster.client();
                NumberedWrites writes = new NumberedWrites(cluster, "timed")) {
            operator.run("backup create " + backups);
            operator.run("add-tablets 1");
            client.queues().createQueue("precious");
            client.queues().send("precious", OutgoingMessage.of("order"));
            String receipt = client.queues()
                    .receive(
                            "precious",
                            ReceiveOptions.upTo(1)
                                    .withWait(Duration.ofSeconds(10))
                                    .withVisibility(Duration.ofSeconds(1)))
                    .get(0)
                    .receipt();
            int before = writes.awaitMore();
            writes.awaitMore();
            Instant time = Instant.now();
            int after = writes.awaitMore();
            client.queues().deleteQueue("precious");
            cluster.node(1).kill();
            operator.run("backup create " + backups);
            writes.finish();
            cluster.nodes().forEach(NodeProcess::kill);
            try (Cluster restored = operator.restore(backups + " --time " + time, ClusterPlan.ofThree());
                    SluiceClient copy = restored.client()) {
                writes.check(restored, before, after);
                assertThatThrownBy(() -> copy.queues().delete("precious", receipt))
                        .isInstanceOfSatisfying(
                                SluiceException.Rejected.class,
                                refused -> assertThat(refused.code()).isEqualTo("ReceiptHandleIsInvalid"));
                assertThat(Topics.bodies(copy, "timed", "precious")).containsExactly("order");
                assertThat(restored.awaitConverged()).isEmpty();
            }
        }
    }

    @Test
    @Timeout(600)
    void backupsInS3AreIncremental() throws Exception {

        try (S3Server s3 = new S3Server(cluster.directory().resolve("s3"));
                SluiceClient client = cluster.client();
                NumberedWrites writes = new NumberedWrites(cluster, "latest")) {
            client.streams().createStream("bulk", 1);
            Random random = new Random(1);
            for (int i = 0; i < 40; i++) {
                byte[] data = new byte[512 << 10];
                random.nextBytes(data);
                client.streams().put("bulk", OutgoingRecord.of("key", data));
            }
            Operator operator = new Operator(cluster, s3.awaitBucket());
            long first = storedBytes(operator.run("backup create s3://backups/sluice -o json"));
            int before = writes.awaitMore();
            client.streams().reshard("bulk", 2);
            client.streams().put("bulk", OutgoingRecord.of("key", "after the split"));
            String second = operator.run("backup create s3://backups/sluice --keep 1 -o json");
            int after = writes.finish();
            assertThat(second).contains("deleted backup");
            assertThat(storedBytes(second)).isLessThan(first / 4);
            assertThat(operator.run("backup verify s3://backups/sluice")).contains("is whole");
            try (Cluster restored = operator.restore("s3://backups/sluice", ClusterPlan.ofOne());
                    SluiceClient copy = restored.client()) {
                writes.check(restored, before, after);
                assertThat(bulk(copy)).hasSize(41).isEqualTo(bulk(client));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({".seg, 400000, sluice_segment_repairs_total", ".blob, 4000, sluice_replica_rebuilds_total"})
    void aBackupAvoidsADamagedFileAndTheNodeRepairsIt(String suffix, int bytes, String repairs) throws Exception {
        Operator operator = new Operator(cluster);
        String name = "damaged" + suffix;
        String command = "backup create " + cluster.directory().resolve(name);
        try (SluiceClient client = cluster.client();
                NumberedWrites writes = new NumberedWrites(cluster, "beside" + bytes)) {
            client.streams().createStream(name, 1);
            client.streams().put(name, OutgoingRecord.of("key", "x".repeat(bytes) + "mark" + suffix));
            writes.awaitMore();
            operator.run(command);
            damage(cluster.node(1), suffix, "mark" + suffix);

            assertThat(operator.run(command)).contains("is damaged");

            Awaitility.await()
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .until(() -> Metrics.of(cluster).sum(repairs, "outcome=\"repaired\"") > 0);
            writes.finish();
            assertThat(cluster.awaitConverged()).isEmpty();
            assertThat(Metrics.of(cluster).sum("sluice_backup_last_timestamp_seconds"))
                    .isPositive();
        }
    }

    private static void damage(NodeProcess node, String suffix, String text) {
        // Compactions delete files meanwhile.
        Awaitility.await().ignoreException(NoSuchFileException.class).until(() -> {
            for (Path file : Directories.files(node.dataDirectory(), ".*" + Pattern.quote(suffix))) {
                String content = Files.readString(file, StandardCharsets.ISO_8859_1);
                if (content.contains(text)) {
                    Files.writeString(
                            file,
                            content.replace(text, "M" + text.substring(1)),
                            StandardCharsets.ISO_8859_1,
                            StandardOpenOption.WRITE);
                    return true;
                }
            }
            return false;
        });
    }

    private static List<StreamRecord> bulk(SluiceClient client) {
        StreamReader reader = client.streams().read("bulk", StartPosition.oldest());
        return Stream.generate(() -> reader.poll(100))
                .takeWhile(page -> !page.isEmpty())
                .flatMap(List::stream)
                .toList();
    }

    private static long storedBytes(String output) {
        return Long.parseLong(output.replaceFirst("(?s).*\"stored_bytes\": ?(\\d+).*", "$1"));
    }
}
