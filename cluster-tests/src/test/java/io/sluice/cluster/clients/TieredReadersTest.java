package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.OutgoingRecord;
import io.sluice.client.PipeClient;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamConsumer;
import io.sluice.client.StreamConsumerOptions;
import io.sluice.client.StreamReader;
import io.sluice.client.StreamRecord;
import io.sluice.cluster.check.GroupHistory;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.NumberedRecords;
import io.sluice.cluster.harness.S3Server;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every kind of reader gets records that are only in SeaweedFS, which at first throttles and is full. */
@Tag("storage")
final class TieredReadersTest {
    private static final Path ROOT =
            Path.of("target", "clusters", "tiered-readers").toAbsolutePath();
    private static final String STREAM = "numbers";
    private static final Duration PATIENCE = Duration.ofMinutes(6);
    private static final int READERS = 100;
    private static final int RECORDS_PER_READER = 20;
    private static final int RECORD_BYTES = 100_000;

    @Test
    @Timeout(1200)
    void readersDoNotNoticeTheTier() throws Exception {
        Directories.delete(ROOT);
        try (S3Server s3 = new S3Server(ROOT.resolve("s3"))) {
            ClusterPlan plan = ClusterPlan.ofThree().with("SLUICE_TIER_LOCATION", "s3://backups/tier");
            for (Map.Entry<String, String> variable : s3.awaitBucket().entrySet()) {
                plan = plan.with(variable.getKey(), variable.getValue());
            }
            try (Cluster cluster = Cluster.start(plan, ROOT.resolve("nodes"));
                    SluiceClient client = cluster.client()) {
                NumberedRecords records = new NumberedRecords(client, STREAM, 1);
                client.streams().setLocalRetention(STREAM, Duration.ofSeconds(1));
                s3.whileAnswering(List.of(503, 507), () -> putAndReadWithoutTheStore(cluster, client, records));
                records.split(0);
                records.put();
                awaitTiered(cluster, 1);

                readByGroupAndPipe(cluster, client, records);
                assertThat(gets(cluster)).as("blocks fetched for three shards").isGreaterThanOrEqualTo(3);
                Map<String, List<Integer>> polled = new ConcurrentHashMap<>();
                Map<String, List<Integer>> pushed = new ConcurrentHashMap<>();
                try (ConsumerProcess polling = startKcl(cluster, "polling", polled);
                        ConsumerProcess fanOut = startKcl(cluster, "fan-out", pushed)) {
                    readByManyAtOnce(cluster, client);
                    for (Map<String, List<Integer>> seen : List.of(polled, pushed)) {
                        await().atMost(PATIENCE)
                                .failFast(() -> !polling.process().isAlive()
                                        || !fanOut.process().isAlive())
                                .untilAsserted(() -> assertThat(seen.values())
                                        .hasSameSizeAs(NumberedRecords.KEYS)
                                        .containsOnly(records.numbers()));
                    }
                }
            }
        }
        Directories.delete(ROOT);
    }

    private static void putAndReadWithoutTheStore(Cluster cluster, SluiceClient client, NumberedRecords records) {
        Callable<Double> failures = () -> Metrics.of(cluster).sum("sluice_tier_requests_total", "outcome=\"failed\"");
        double before = await().until(failures, any -> true);
        records.put();
        await("a refused upload, and the alert's metric")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> failures.call() > before && Metrics.of(cluster).sum("sluice_tier_overdue_seconds") > 0);
        records.put();
        assertThat(client.streams().read(STREAM, StartPosition.oldest()).poll(1_000))
                .hasSize(NumberedRecords.KEYS.size() * records.numbers().size());
    }

    private static void readByGroupAndPipe(Cluster cluster, SluiceClient client, NumberedRecords records) {
        String queue = STREAM + ".fifo";
        cluster.createQueue(queue, Map.of("FifoQueue", "true"));
        client.pipes()
                .create(
                        PipeClient.Source.ofStream(STREAM),
                        PipeClient.Definition.toQueue("p", queue),
                        StartPosition.oldest());
        GroupHistory history = new GroupHistory();
        StreamConsumer member =
                client.consumerGroups().consume(StreamConsumerOptions.of(STREAM, "g"), history.processors("a"));
        try (member) {
            await("the group and the pipe")
                    .atMost(PATIENCE)
                    .until(() -> history.keysThatReached(records.numbers().size()) == NumberedRecords.KEYS.size()
                            && client.consumerGroups()
                                            .describe(STREAM, "pipe:p")
                                            .lagRecords()
                                    == 0);
        }
        history.check(NumberedRecords.KEYS, records.numbers());
        records.checkPiped(queue);
    }

    private static ConsumerProcess startKcl(Cluster cluster, String retrieval, Map<String, List<Integer>> seen)
            throws IOException {
        return AwsClients.kcl(2)
                .start(
                        ROOT.resolve(retrieval + ".log"),
                        line -> seen.computeIfAbsent(line.path("key").asText(), any -> new CopyOnWriteArrayList<>())
                                .add(line.path("data").asInt()),
                        cluster.httpAddress(cluster.node(1)),
                        STREAM,
                        retrieval,
                        "worker",
                        retrieval);
    }

    /** Each reads a part of its own, and all parts together are larger than a node's memory budget. */
    private static void readByManyAtOnce(Cluster cluster, SluiceClient client) throws InterruptedException {
        client.streams().createStream("large", 1);
        client.streams().setLocalRetention("large", Duration.ofSeconds(1));
        List<StreamReader> readers = new ArrayList<>();
        for (int part = 0; part < READERS; part++) {
            readers.add(client.streams().read("large", StartPosition.at(Instant.now())));
            client.streams()
                    .putAll(
                            "large",
                            Collections.nCopies(
                                    RECORDS_PER_READER, OutgoingRecord.of("k" + part, new byte[RECORD_BYTES])));
        }
        awaitTiered(cluster, READERS * RECORDS_PER_READER * RECORD_BYTES);
        double getsBefore = gets(cluster);
        CompletableFuture<Void> reading = CompletableFuture.allOf(IntStream.range(0, READERS)
                .mapToObj(part -> CompletableFuture.runAsync(
                        () -> readPart(readers.get(part), "k" + part), task -> new Thread(task).start()))
                .toArray(CompletableFuture<?>[]::new));
        DoubleSummaryStatistics reserved = new DoubleSummaryStatistics();
        await().atMost(PATIENCE).until(() -> {
            reserved.accept(Metrics.of(cluster).sum("sluice_memory_reserved_bytes"));
            return reading.isDone();
        });
        reading.join();
        double budget = Metrics.of(cluster).sum("sluice_memory_budget_bytes")
                / cluster.nodes().size();
        System.out.println("bytes reserved at most: " + (long) reserved.getMax() + " of " + (long) budget);
        assertThat(reserved.getMax()).isPositive().isLessThanOrEqualTo(budget);
        assertThat(gets(cluster) - getsBefore).isGreaterThanOrEqualTo(READERS);
        assertThat(cluster.nodes()).allMatch(NodeProcess::isAlive);
    }

    private static void readPart(StreamReader reader, String key) {
        for (long count = 0; count < RECORDS_PER_READER; ) {
            List<StreamRecord> page = reader.poll(RECORDS_PER_READER);
            assertThat(page).as("records of %s after %d", key, count).isNotEmpty();
            count += page.stream()
                    .filter(record -> record.partitionKey().equals(key))
                    .count();
        }
    }

    /** Uploaded records leave the disks with the next round of their leader. */
    private static void awaitTiered(Cluster cluster, int bytesMin) {
        await("uploads")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .during(Duration.ofSeconds(4))
                .until(() -> {
                    Metrics metrics = Metrics.of(cluster);
                    return metrics.sum("sluice_tier_waiting_bytes") == 0
                            && metrics.sum("sluice_tier_stored_bytes") >= bytesMin;
                });
    }

    private static double gets(Cluster cluster) throws InterruptedException {
        return Metrics.of(cluster).sum("sluice_tier_requests_total", "operation=\"get\"");
    }
}
