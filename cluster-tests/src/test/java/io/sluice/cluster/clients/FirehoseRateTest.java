package io.sluice.cluster.clients;

import io.sluice.client.OutgoingRecord;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.DeliveredFiles;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.Operator;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Prints a stream's full put rate, and the rate at which the same puts reach files, in turns. */
@Tag("soak")
@Timeout(1_200)
final class FirehoseRateTest {
    private static final Path BUCKETS =
            Path.of("target", "clusters", "rate-buckets").toAbsolutePath();
    private static final int WRITERS = 4;
    private static final int PUTS = 300;
    private static final int TURNS = 4;
    private static final List<OutgoingRecord> BATCH = IntStream.range(0, 500)
            .mapToObj(key -> OutgoingRecord.of("k" + key, new byte[1_024]))
            .toList();
    private static final long RECORDS = (long) WRITERS * PUTS * BATCH.size();

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(() ->
            ClusterPlan.ofThree().optimized().withHeap(640).with("SLUICE_FIREHOSE_DIRECTORY", BUCKETS.toString()));

    @Test
    void everyByteArrives() throws IOException {
        try (SluiceClient client = CLUSTER.get().client()) {
            for (int turn = 1; turn <= TURNS; turn++) {
                Directories.delete(BUCKETS);
                client.streams().createStream("alone", 4);
                measure(client, "alone", () -> true);
                client.streams().createStream("delivered", 4);
                new Operator(CLUSTER.get())
                        .run("firehose create d --stream delivered --bucket b --interval 1 --no-newlines");
                measure(
                        client,
                        "delivered",
                        () -> new DeliveredFiles(BUCKETS.resolve("b/d"))
                                        .files().stream()
                                                .mapToLong(file -> file.toFile().length())
                                                .sum()
                                == RECORDS * 1_024);
            }
        }
    }

    private static void measure(SluiceClient client, String stream, Callable<Boolean> done) {
        long beganNanos = System.nanoTime();
        Runnable write =
                () -> IntStream.range(0, PUTS).forEach(put -> client.streams().putAll(stream, BATCH));
        IntStream.range(0, WRITERS)
                .mapToObj(writer -> CompletableFuture.runAsync(write, task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
        DeliveryCluster.eventually().pollDelay(Duration.ZERO).until(done);
        System.out.printf("%s: %,.0f records/s%n", stream, RECORDS * 1e9 / (System.nanoTime() - beganNanos));
        client.streams().deleteStream(stream);
    }
}
