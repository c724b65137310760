package io.sluice.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.client.MessageAttribute;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.QueueClient;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.JsonApi;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A million messages pass a file unchanged, with a command line whose heap could not hold a tenth of them. */
@Tag("release")
final class ExportBacklogTest {
    private static final int MESSAGES = Integer.getInteger("backlog.messages", 1_000_000);
    private static final int BATCH = 100;

    private static final String HEAP = "-Xmx48m";

    private static final Duration VERB_WITHIN = Duration.ofMinutes(15);

    @RegisterExtension
    static final ClusterExtension CLUSTER =
            ClusterExtension.of(() -> ClusterPlan.ofThree().withHeap(640).optimized());

    private final Cluster cluster = CLUSTER.get();
    private final LongAccumulator longestNanos = new LongAccumulator(Math::max, 0);

    @TempDir
    private Path folder;

    @Test
    @Timeout(3600)
    void aMillionMessagesAreExportedImportedAndThinnedOut() throws Exception {
        try (SluiceClient client = cluster.client();
                Repeaters others = new Repeaters()) {
            QueueClient queues = client.queues();
            List.of("old", "new").forEach(queues::createQueue);
            fill(queues);
            // New queues take turns on the tablets, so each tablet gets one.
            for (int number = 0; number < cluster.tablets().size() - 1; number++) {
                String queue = queues.createQueue("other-" + number);
                others.start(Duration.ofMillis(200), _ -> sendAndReceive(queues, queue));
            }

            Path exported = run("exported", "msg", "export", "old");
            assertThat(run("imported", "msg", "import", "new", exported.toString()))
                    .hasContent(MESSAGES + " sent, 0 already imported");
            assertHolds(run("exported again", "msg", "export", "new"), _ -> true);
            assertThat(run("a tenth deleted", "msg", "delete", "new", "--where", "json.customer == 3", "--yes"))
                    .hasContent(MESSAGES / 10 + " deleted");
            assertHolds(run("the rest exported", "msg", "export", "new"), number -> number % 10 != 3);
            others.finish();
        }
        assertThat(cluster.nodes()).allMatch(NodeProcess::isAlive);
    }

    private static void fill(QueueClient queues) {
        for (int from = 0; from < MESSAGES; from += BATCH) {
            List<OutgoingMessage> batch = IntStream.range(from, from + BATCH)
                    .mapToObj(number -> OutgoingMessage.of(body(number))
                            .withAttribute("number", MessageAttribute.text("n" + number)))
                    .toList();
            queues.sendBatch("old", batch).requireSuccess();
        }
    }

    /** Bodies repeat, so that only the attribute tells a message from all others. */
    private static String body(int number) {
        return "{\"customer\": " + number % 10 + ", \"item\": " + number % 1000 + ", \"note\": \"" + "ü".repeat(50)
                + "\"}";
    }

    private static void assertHolds(Path file, IntPredicate kept) throws IOException {
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            for (int number : IntStream.range(0, MESSAGES).filter(kept).toArray()) {
                JsonNode message = JsonApi.JSON.readTree(lines.readLine());
                assertThat(message.path("body").asText()
                                + message.at("/attributes/number/value").asText())
                        .isEqualTo(body(number) + "n" + number);
            }
            assertThat(lines.readLine()).isNull();
        }
    }

    private void sendAndReceive(QueueClient queues, String queue) {
        timed(() -> queues.send(queue, OutgoingMessage.of("other")));
        for (ReceivedMessage message : timed(() -> queues.receive(queue, ReceiveOptions.upTo(10)))) {
            timed(() -> queues.deleteBatch(queue, List.of(message.receipt())));
        }
    }

    private <T> T timed(Supplier<T> call) {
        long beganNanos = System.nanoTime();
        T result = call.get();
        longestNanos.accumulate(System.nanoTime() - beganNanos);
        return result;
    }

    /** Runs a verb that must succeed, and returns the file of its output. */
    private Path run(String step, String... words) throws IOException, InterruptedException {
        Path out = folder.resolve(step);
        Path err = folder.resolve("errors");
        ProcessBuilder command = new Operator(cluster).command(List.of(HEAP), words);
        longestNanos.reset();
        long beganNanos = System.nanoTime();
        Process process =
                command.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        try {
            assertThat(process.waitFor(VERB_WITHIN)).as(step).isTrue();
            assertThat(process.exitValue()).as(Files.readString(err)).isZero();
        } finally {
            process.destroyForcibly();
        }
        System.out.printf(
                "%,d messages, %s: %.1f s; the longest other call took %,d ms%n",
                MESSAGES, step, (System.nanoTime() - beganNanos) / 1e9, longestNanos.get() / 1_000_000);
        return out;
    }
}
