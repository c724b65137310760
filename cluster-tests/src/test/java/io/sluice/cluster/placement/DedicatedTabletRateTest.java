package io.sluice.cluster.placement;

import static io.sluice.cluster.harness.Relocations.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.consumer.ConsumerSettings;
import io.sluice.client.consumer.QueueConsumer;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Relocations;
import io.sluice.cluster.harness.StopSignal;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Measures what a dedicated tablet gains and costs, for performance.md. */
@Tag("soak")
@Timeout(900)
final class DedicatedTabletRateTest {
    private static final Path ROOT = Path.of("target", "clusters", "dedicated-rate");
    private static final Duration TURN = Duration.ofSeconds(10);
    private static final Duration IDLE = Duration.ofSeconds(20);
    private static final int FLOOD_THREADS = 64;
    private static final int TABLETS = 40;

    @Test
    void aQuietQueueBesideAFloodedOne() throws IOException {
        try (Cluster cluster = Cluster.start(ClusterPlan.ofThree().optimized(), ROOT);
                SluiceClient client = cluster.client();
                SluiceClient flooder = cluster.client()) {
            Relocations relocations = new Relocations(cluster);
            client.queues().createQueue("quiet");
            client.queues().createQueue("flooded");
            relocations.complete(request("quiet", 1));
            measure("warming up", client, flooder, TURN.multipliedBy(4));
            for (int turn = 0; turn < 4; turn++) {
                relocations.complete(request("flooded", 1));
                measure("shared", client, flooder, TURN);
                relocations.complete(request("flooded", true));
                measure("dedicated", client, flooder, TURN);
            }
        }
    }

    /** Times 50 sends a second to the quiet queue. The flood is consumed meanwhile. */
    private static void measure(String state, SluiceClient client, SluiceClient flooder, Duration time) {
        List<OutgoingMessage> batch = Collections.nCopies(10, OutgoingMessage.of("x".repeat(1024)));
        LongAdder flooded = new LongAdder();
        List<Long> nanos = new ArrayList<>();
        ConsumerSettings settings = ConsumerSettings.of(8).withPrefetch(2_000);
        try (QueueConsumer _ = QueueConsumer.start(flooder.queues(), "flooded", settings, _ -> {});
                Repeaters callers = new Repeaters()) {
            for (int thread = 0; thread < FLOOD_THREADS; thread++) {
                callers.start(Duration.ZERO, _ -> {
                    flooder.queues().sendBatch("flooded", batch).requireSuccess();
                    flooded.add(batch.size());
                });
            }
            callers.start(Duration.ofMillis(20), _ -> {
                long fromNanos = System.nanoTime();
                client.queues().send("quiet", batch.getFirst());
                nanos.add(System.nanoTime() - fromNanos);
            });
            new StopSignal().within(time);
            callers.finish();
            Awaitility.await().atMost(Cluster.HEALTHY_WITHIN).until(() -> Topics.depth(client, "flooded") == 0);
        }
        Collections.sort(nanos);
        System.out.printf(
                "%s: %,d quiet sends, median %.1f ms, 99th percentile %.1f ms; flood %,d messages/s%n",
                state,
                nanos.size(),
                nanos.get(nanos.size() / 2) / 1e6,
                nanos.get(nanos.size() * 99 / 100) / 1e6,
                flooded.sum() / time.toSeconds());
    }

    /** The usual heap of 640 MB allows only 40 replicas. */
    @Test
    void fortyIdleDedicatedTablets() throws IOException {
        try (Cluster cluster = Cluster.start(ClusterPlan.ofThree().withHeap(1024), ROOT);
                SluiceClient client = cluster.client()) {
            List<String> queues = IntStream.range(0, TABLETS)
                    .mapToObj(number -> "idle" + number)
                    .toList();
            for (String queue : queues) {
                client.queues().createQueue(queue);
                client.queues().send(queue, OutgoingMessage.of("waiting"));
            }
            measureIdle(cluster);
            queues.forEach(queue -> new Relocations(cluster).complete(request(queue, true)));
            assertThat(cluster.placement().getOwnersMap()).hasSize(TABLETS);
            measureIdle(cluster);
        }
    }

    private static void measureIdle(Cluster cluster) {
        new StopSignal().within(IDLE);
        List<Duration> before =
                cluster.nodes().stream().map(NodeProcess::cpuTime).toList();
        new StopSignal().within(IDLE);
        List<Duration> after =
                cluster.nodes().stream().map(NodeProcess::cpuTime).toList();
        for (int i = 0; i < before.size(); i++) {
            System.out.printf(
                    "%d tablets: %.1f %% of a core, %,d MB resident%n",
                    cluster.tablets().size(),
                    100.0 * after.get(i).minus(before.get(i)).toMillis() / IDLE.toMillis(),
                    cluster.node(i + 1).footprint().residentBytes() >> 20);
        }
    }
}
