package io.sluice.cluster.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.ConsumerGroupInfo;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.DeliveredFiles;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.StreamQueue;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The ways past a record that cannot be read, and past a batch that cannot be written. */
@Tag("storage")
@Timeout(300)
final class StuckPipesTest {
    private static final Path SHARED = Path.of("target", "stuck-pipes").toAbsolutePath();
    private static final Path KEYS = SHARED.resolve("keys");
    private static final Path BUCKETS = SHARED.resolve("buckets");

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(() -> {
        Directories.delete(SHARED);
        KeyFiles.addKey(KEYS);
        return ClusterPlan.ofThree()
                .with("SLUICE_ENCRYPTION_KEY_FILE", KEYS.toString())
                .with("SLUICE_FIREHOSE_DIRECTORY", BUCKETS.toString());
    });

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);

    @AutoClose
    private final SluiceClient client = cluster.client();

    @Test
    void readersGetPastRecordsWhoseKeyIsLost() throws IOException {
        run("stream create mixed --shards 1", "stream put mixed plain");
        String lostKey = KeyFiles.activate(client, "");
        run(
                "stream put mixed lost",
                "queue create piped",
                "stream create ledger --shards 1",
                "stream put ledger lost",
                "firehose create direct --bucket lake --interval 900",
                "firehose put direct lost");
        try (StreamQueue queue = new StreamQueue(cluster, client, "ledger")) {
            eventually()
                    .until(() -> client.consumerGroups()
                                    .describe("ledger", "pipe:queue:ledger")
                                    .lagRecords()
                            == 0);
            lose(lostKey);
            theRecordsBeforeAnUnreadableOneAreDeliveredAtOnce();
            Instant readable = Instant.now();
            assertThat(queue.take()).as("a worker's receive does not fail").isEmpty();
            run(
                    "stream put ledger sound",
                    "firehose put direct sound",
                    "firehose set direct --interval 0",
                    "firehose create read --stream ledger --bucket lake --interval 0",
                    "stream pipe create ledger p piped");
            eventually().until(queue::take, List.of("sound")::equals);

            for (String group :
                    List.of("ledger pipe:p", "ledger pipe:firehose:read", "firehose:direct pipe:firehose:direct")) {
                eventually()
                        .until(() -> operator.run("stream group describe " + group), shown -> shown.contains(lostKey));
                run("stream group reset " + group + " --to " + readable);
            }
        }

        awaitLines("lake/direct", "sound");
        awaitLines("lake/read", "sound");
        eventually()
                .untilAsserted(() -> assertThat(Topics.drain(client, "piped"))
                        .map(ReceivedMessage::body)
                        .containsExactly("sound"));
    }

    /** A reset past the unreadable record would drop those that still waited for their interval. */
    private void theRecordsBeforeAnUnreadableOneAreDeliveredAtOnce() {
        run("firehose create mixed --stream mixed --bucket lake --interval 900");
        awaitLines("lake/mixed", "plain");
        run("firehose delete mixed --force");
    }

    @Test
    void aResetGivesABatchThatCannotBeWrittenTheNewSettings() throws IOException {
        Files.writeString(Files.createDirectories(BUCKETS.resolve("other")).resolve("blocked"), "not a folder");
        run("firehose create blocked --bucket other --prefix before/ --interval 0", "firehose put blocked zero");
        Callable<ConsumerGroupInfo> group =
                () -> client.consumerGroups().describe("firehose:blocked", "pipe:firehose:blocked");
        var shard = eventually()
                .until(group, found -> found.lagRecords() == 0)
                .shards()
                .get(0);
        run("firehose set blocked --prefix blocked/", "firehose put blocked one");
        eventually().until(() -> operator.run("firehose show blocked"), shown -> shown.contains("cannot write"));

        run(
                "firehose set blocked --prefix free/",
                "stream group reset firehose:blocked pipe:firehose:blocked --shard " + shard.id() + " --to after:"
                        + shard.checkpoint());

        awaitLines("other/free", "one");
        run("firehose delete blocked");
    }

    /** After the restart no node has the key in memory. */
    private void lose(String key) throws IOException {
        String line = Files.readString(KEYS);
        KeyFiles.addKey(KEYS);
        eventually()
                .ignoreExceptions()
                .until(() -> !KeyFiles.activate(client, "").equals(key));
        run("encryption retire --force " + key);
        KeyFiles.removeKey(KEYS, line);
        for (NodeProcess node : cluster.nodes()) {
            node.kill();
            node.start();
        }
        cluster.awaitLed();
    }

    private void run(String... commands) {
        List.of(commands).forEach(operator::run);
    }

    private static void awaitLines(String folder, String... lines) {
        eventually()
                .untilAsserted(() -> assertThat(new DeliveredFiles(BUCKETS.resolve(folder)).lines())
                        .containsExactly(lines));
    }

    private static ConditionFactory eventually() {
        return await().atMost(Cluster.HEALTHY_WITHIN).pollInterval(Duration.ofMillis(300));
    }
}
