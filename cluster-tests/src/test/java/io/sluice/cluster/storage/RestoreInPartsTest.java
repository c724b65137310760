package io.sluice.cluster.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.OutgoingRecord;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamReader;
import io.sluice.client.StreamRecord;
import io.sluice.client.TopicMessage;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.SmallDisk;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Five nodes restore 1.3 times what one of their disks holds. */
@Tag("release")
final class RestoreInPartsTest {
    private static final Path ROOT = Path.of("target", "clusters", "parts").toAbsolutePath();
    private static final Path BACKUPS = ROOT.resolve("backups");
    private static final int NODES = 5;
    private static final int DISK_MEGABYTES = 1_500;
    private static final int STREAMS = 20;
    private static final int RECORD_BYTES = 1 << 19;
    private static final int RECORDS = DISK_MEGABYTES * 2 * 13 / 10;

    private final List<SmallDisk> disks = new ArrayList<>();

    @AfterEach
    void unmount() {
        disks.forEach(SmallDisk::close);
        Directories.delete(BACKUPS);
    }

    @Test
    @Timeout(1200)
    void eachNodeStagesItsShare() throws IOException {
        Directories.delete(ROOT);
        backUp();
        ClusterPlan plan = ClusterPlan.of(NODES);
        for (int number = 1; number <= NODES; number++) {
            disks.add(SmallDisk.mount(ROOT.resolve("disk" + number), DISK_MEGABYTES));
            plan = plan.withData(number, disks.get(number - 1).directory());
        }
        try (Cluster restored = Cluster.prepare(plan, ROOT.resolve("restored"), "r");
                SluiceClient client = restored.client()) {
            Operator operator = new Operator(restored);
            assertThat(operator.attempt("backup restore " + BACKUPS + " "
                                    + restored.node(1).dataDirectory())
                            .output())
                    .contains("--part");
            for (int number = 1; number <= NODES; number++) {
                operator.run("backup restore %s %s --part %d/%d"
                        .formatted(BACKUPS, restored.node(number).dataDirectory(), number, NODES));
            }
            operator.awaitSettled();
            assertThat(restored.awaitConverged(Duration.ofMinutes(5))).isEmpty();

            restored.node(1).kill();
            IntStream.range(0, STREAMS).forEach(stream -> assertWhole(client, stream));
            assertThat(Topics.bodies(client, "events", "orders"))
                    .singleElement()
                    .asString()
                    .contains("published");
        }
    }

    private static void backUp() throws IOException {
        try (Cluster original = Cluster.start(
                        ClusterPlan.ofOne().optimized().with("SLUICE_CLUSTER_DATA_TABLETS", "10"),
                        ROOT.resolve("original"));
                SluiceClient client = original.client()) {
            IntStream.range(0, STREAMS).forEach(stream -> client.streams().createStream("s" + stream, 1));
            for (int number = 0; number < RECORDS; number++) {
                client.streams().put("s" + number % STREAMS, OutgoingRecord.of("key", data(number)));
            }
            client.queues().createQueue("orders");
            client.topics().createTopic("events");
            client.topics().subscribe("events", "orders", Map.of());
            client.topics().publish("events", TopicMessage.of("published"));
            new Operator(original).run("backup create " + BACKUPS);
        }
        Directories.delete(ROOT.resolve("original"));
    }

    private static void assertWhole(SluiceClient client, int stream) {
        StreamReader reader = client.streams().read("s" + stream, StartPosition.oldest());
        int number = stream;
        for (List<StreamRecord> page = reader.poll(10); !page.isEmpty(); page = reader.poll(10)) {
            for (StreamRecord record : page) {
                assertThat(record.data()).as("record %d", number).isEqualTo(ByteBuffer.wrap(data(number)));
                number += STREAMS;
            }
        }
        assertThat(number).isEqualTo(RECORDS + stream);
    }

    private static byte[] data(int number) {
        byte[] data = new byte[RECORD_BYTES];
        new SplittableRandom(number).nextBytes(data);
        return data;
    }
}
