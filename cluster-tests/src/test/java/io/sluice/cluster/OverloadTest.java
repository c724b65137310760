package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClustersInTurn;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.StopSignal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Far more large calls than fit into the heaps of three nodes. {@code -Doverload.seed} makes other runs. */
@Order(ClustersInTurn.DAMAGES_CLUSTER)
final class OverloadTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private static final long SEED = Long.getLong("overload.seed", 1);
    private static final long IDLE_RESERVED_BYTES_MAX = 1 << 20;

    @Test
    @Tag("faults")
    @Timeout(3600)
    void noNodeEndsNothingIsLostAndASmallCallIsServed() throws Exception {
        overload("overload", 200, Duration.ofSeconds(20));
    }

    @Test
    @Tag("soak")
    @Timeout(3600)
    void theSameHoldsForMinutes() throws Exception {
        overload("long-overload", 300, Duration.ofSeconds(Integer.getInteger("overload.seconds", 120)));
    }

    private static void overload(String name, int count, Duration length) throws Exception {
        Cluster cluster = CLUSTER.get();
        ExecutorService threads = Executors.newFixedThreadPool(count);
        try (SluiceClient client = cluster.client()) {
            client.queues().createQueue("probe");
            LargeCalls calls = new LargeCalls(cluster, client, name);
            StopSignal stop = new StopSignal();
            List<Future<?>> callers = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                Random random = new Random(SEED * count + i);
                callers.add(threads.submit(() -> calls.makeUntil(stop, random)));
            }

            try {
                probe(client, stop, length);
            } finally {
                stop.stop();
            }

            for (Future<?> caller : callers) {
                caller.get();
            }
            assertThat(cluster.nodes()).allMatch(NodeProcess::isAlive);
            assertThat(Metrics.of(cluster).sum("sluice_memory_refusals_total"))
                    .as("the load was too much")
                    .isPositive();
            calls.assertNothingIsLost();
            await("the budgets are free again")
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .until(
                            () -> Metrics.of(cluster).sum("sluice_memory_reserved_bytes"),
                            bytes -> bytes < IDLE_RESERVED_BYTES_MAX);
        } finally {
            threads.shutdownNow();
        }
    }

    private static void probe(SluiceClient client, StopSignal stop, Duration length) {
        long endNanos = System.nanoTime() + length.toNanos();
        long slowestNanos = 0;
        while (System.nanoTime() < endNanos && !stop.within(Duration.ofMillis(100))) {
            long beganNanos = System.nanoTime();
            client.queues().send("probe", OutgoingMessage.of("small"));
            slowestNanos = Math.max(slowestNanos, System.nanoTime() - beganNanos);
        }
        System.out.println("the slowest probe took " + Duration.ofNanos(slowestNanos));
    }
}
