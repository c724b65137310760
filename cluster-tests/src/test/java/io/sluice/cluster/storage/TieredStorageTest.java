package io.sluice.cluster.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.OutgoingRecord;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamReader;
import io.sluice.client.StreamRecord;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.S3Server;
import io.sluice.cluster.harness.SmallDisk;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two gigabytes go through nodes with disks of one into SeaweedFS, while nodes are killed and the store freezes. */
@Tag("release")
final class TieredStorageTest {
    private static final Path ROOT = Path.of("target", "clusters", "tiered").toAbsolutePath();
    private static final String STREAM = "ledger";
    private static final int RECORD_BYTES = 10_000;
    private static final int RECORDS = 200_000;
    private static final int BATCH = 200;

    /** A third of what a disk takes. The rest is for the log, and for records that are uploaded but not yet trimmed. */
    private static final long NOT_UPLOADED_BYTES_MAX = 250_000_000;

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final AtomicInteger written = new AtomicInteger();

    @Test
    @Timeout(1800)
    void recordsOutgrowTheDisks() throws Exception {
        Directories.delete(ROOT);
        try (S3Server s3 = new S3Server(ROOT.resolve("s3"));
                SmallDisk one = SmallDisk.mount(ROOT.resolve("1"), 1_000);
                SmallDisk two = SmallDisk.mount(ROOT.resolve("2"), 1_000);
                SmallDisk three = SmallDisk.mount(ROOT.resolve("3"), 1_000)) {
            Map<String, String> aws = s3.awaitBucket();
            ClusterPlan plan = ClusterPlan.ofThree()
                    .optimized()
                    .withData(1, one.directory())
                    .withData(2, two.directory())
                    .withData(3, three.directory())
                    .with("SLUICE_TIER_LOCATION", "s3://backups/tier")
                    .with("SLUICE_TIER_DELETE_DELAY", "20s")
                    .with("SLUICE_LOGGING_LEVEL", "debug");
            for (Map.Entry<String, String> variable : aws.entrySet()) {
                plan = plan.with(variable.getKey(), variable.getValue());
            }
            try (Cluster cluster = Cluster.start(plan, ROOT.resolve("nodes"));
                    SluiceClient client = cluster.client()) {
                writeAndRead(cluster, client, s3);
                long stored =
                        s3.objectSizes(aws).stream().mapToLong(Long::longValue).sum();
                System.out.println("stored bytes: " + stored);
                assertThat((double) stored / RECORDS / RECORD_BYTES).isBetween(1.0, 1.05);
                client.streams().deleteStream(STREAM);
                await("only the markers")
                        .atMost(PATIENCE)
                        .pollInterval(Duration.ofSeconds(5))
                        .until(() -> s3.objectSizes(aws).stream().allMatch(bytes -> bytes < 100));
            }
        }
        Directories.delete(ROOT);
    }

    private void writeAndRead(Cluster cluster, SluiceClient client, S3Server s3) throws Exception {
        client.streams().createStream(STREAM, 2);
        putUpTo(client, 20_000);
        read("cold", client, StartPosition.oldest(), 0);
        read("local", client, StartPosition.oldest(), 0);
        client.streams().setLocalRetention(STREAM, Duration.ofSeconds(5));
        s3.whileFrozen(() -> {
            Instant since = Instant.now();
            putUpTo(client, 21_000);
            read("tail", client, StartPosition.at(since), 20_000);
            await("the alert's metric")
                    .atMost(PATIENCE)
                    .until(() -> Metrics.of(cluster).sum("sluice_tier_overdue_seconds") > 5);
        });
        assertThat(Metrics.of(cluster).sum("sluice_tier_requests_total", "operation=\"get\""))
                .isZero();

        CompletableFuture<Void> writing = CompletableFuture.runAsync(
                () -> putBehindUploads(cluster, client, RECORDS - 10_000), task -> new Thread(task).start());
        for (String step : List.of("planned", "uploaded", "committed")) {
            killAt(step + " an object", cluster);
        }
        writing.join();
        awaitUploaded(cluster);
        Instant since = Instant.now();
        putUpTo(client, RECORDS);
        awaitUploaded(cluster);
        read("tiered", client, StartPosition.oldest(), 0);
        read("by time", client, StartPosition.at(since), RECORDS - 10_000);
        assertThat(cluster.awaitConverged()).isEmpty();
    }

    private static void killAt(String step, Cluster cluster) {
        Map<NodeProcess, Long> seen = cluster.nodes().stream()
                .collect(Collectors.toMap(
                        node -> node, node -> node.log().toFile().length()));
        await(step).atMost(PATIENCE).pollInterval(Duration.ofMillis(10)).until(() -> {
            for (Map.Entry<NodeProcess, Long> node : seen.entrySet()) {
                if (Files.readString(node.getKey().log(), StandardCharsets.ISO_8859_1)
                                .indexOf(step, node.getValue().intValue())
                        >= 0) {
                    node.getKey().kill();
                    return true;
                }
            }
            return false;
        });
        new Operator(cluster).awaitSettled();
    }

    private void awaitUploaded(Cluster cluster) {
        await("uploads")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(2))
                .until(() ->
                        Metrics.of(cluster).sum("sluice_tier_stored_bytes") >= (double) written.get() * RECORD_BYTES);
    }

    /** A writer that outruns the uploads would fill the disks, and its puts would be refused. */
    private void putBehindUploads(Cluster cluster, SluiceClient client, int end) {
        while (written.get() < end) {
            await("room on the disks")
                    .atMost(PATIENCE)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(500))
                    .ignoreException(UncheckedIOException.class) // a killed node has no metrics
                    .until(() -> writableRecords(cluster), records -> records > written.get());
            // In small steps, because two nodes can count a tablet for a moment after its leader has changed.
            putUpTo(client, Math.min(end, written.get() + 10 * BATCH));
        }
    }

    private static long writableRecords(Cluster cluster) throws InterruptedException {
        return ((long) Metrics.of(cluster).sum("sluice_tier_stored_bytes") + NOT_UPLOADED_BYTES_MAX) / RECORD_BYTES;
    }

    private void putUpTo(SluiceClient client, int end) {
        for (; written.get() < end; written.addAndGet(BATCH)) {
            client.streams()
                    .putAll(
                            STREAM,
                            IntStream.range(written.get(), written.get() + BATCH)
                                    .mapToObj(number -> OutgoingRecord.of(Integer.toString(number), data(number)))
                                    .toList());
        }
    }

    /** Expects each record from a number on once, and each shard in order. */
    private void read(String what, SluiceClient client, StartPosition start, int first) {
        long beganNanos = System.nanoTime();
        StreamReader reader = client.streams().read(STREAM, start);
        Map<String, Integer> last = new HashMap<>();
        long count = 0;
        for (List<StreamRecord> page = reader.poll(10_000); !page.isEmpty(); page = reader.poll(10_000)) {
            for (StreamRecord record : page) {
                int number = Integer.parseInt(record.partitionKey());
                assertThat(number > last.getOrDefault(record.id().shardId(), first - 1)
                                && record.data().equals(ByteBuffer.wrap(data(number))))
                        .as(record.partitionKey())
                        .isTrue();
                last.put(record.id().shardId(), number);
                count++;
            }
        }
        assertThat(count).isEqualTo(written.get() - first);
        System.out.println(what + ": " + count * RECORD_BYTES * 1_000 / (System.nanoTime() - beganNanos) + " MB/s");
    }

    private static byte[] data(int number) {
        SplittableRandom random = new SplittableRandom(number);
        ByteBuffer data = ByteBuffer.allocate(RECORD_BYTES);
        while (data.hasRemaining()) {
            data.putLong(random.nextLong());
        }
        return data.array();
    }
}
