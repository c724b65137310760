package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import io.sluice.api.v1.Message;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Requests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Small calls on every tablet, each in an entry of its own, and no restart: {@code ./mvnw -Dquick verify
 * -Dtest=HeapSoakTest -Dsoak.minutes=120}. A tablet's log is first purged after about 6,000 entries, so a short run
 * only shows the rise.
 */
@Tag("soak")
final class HeapSoakTest {
    private static final Duration LENGTH = Duration.ofMinutes(Integer.getInteger("soak.minutes", 120));
    private static final int TABLETS = Integer.getInteger("soak.tablets", 12);
    private static final int TURNS_PER_SECOND = Integer.getInteger("soak.rate", 40);
    private static final int SAMPLES = 24;

    /** The index of each tablet's log rises and falls by 1 MB. */
    private static final long RISE_BYTES_MAX = (4L + TABLETS) << 20;

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(() -> ClusterPlan.ofThree()
            .with("SLUICE_CLUSTER_DATA_TABLETS", Integer.toString(TABLETS))
            .optimized());

    private long turns;
    private long failedTurns;

    @Test
    @Timeout(value = 13, unit = TimeUnit.HOURS)
    void theLiveHeapLevelsOff() {
        Cluster cluster = CLUSTER.get();
        List<String> queues = IntStream.range(0, TABLETS)
                .mapToObj(number -> cluster.createQueue("trickle-" + number, Map.of()))
                .toList();
        List<Long> largestHeaps = new ArrayList<>();
        for (int sample = 1; sample <= SAMPLES; sample++) {
            trickle(cluster.endpoints(), queues, LENGTH.dividedBy(SAMPLES));
            List<Long> heaps = cluster.nodes().stream()
                    .map(node -> node.footprint().heapBytes())
                    .toList();
            largestHeaps.add(Collections.max(heaps));
            System.out.printf(
                    "minute=%d turns=%d failed=%d liveHeapsMB=%s%n",
                    LENGTH.toMinutes() * sample / SAMPLES,
                    turns,
                    failedTurns,
                    heaps.stream().map(bytes -> bytes >> 20).toList());
        }

        assertThat(cluster.nodes()).allMatch(NodeProcess::isAlive);
        assertThat(failedTurns).isLessThan(turns / 100);
        long secondQuarter = Collections.max(largestHeaps.subList(SAMPLES / 4, SAMPLES / 2));
        long lastQuarter = Collections.max(largestHeaps.subList(SAMPLES * 3 / 4, SAMPLES));
        assertThat(lastQuarter).as("the live heap in the last quarter").isLessThan(secondQuarter + RISE_BYTES_MAX);
    }

    private void trickle(List<Endpoint> nodes, List<String> queues, Duration length) {
        for (long end = System.nanoTime() + length.toNanos(); System.nanoTime() - end < 0; turns++) {
            long next = System.nanoTime() + TimeUnit.SECONDS.toNanos(1) / TURNS_PER_SECOND;
            try {
                turn(nodes.get((int) (turns % nodes.size())), queues.get((int) (turns % queues.size())));
            } catch (StatusRuntimeException duringAnElection) {
                failedTurns++;
            }
            LockSupport.parkNanos(next - System.nanoTime());
        }
    }

    private static void turn(Endpoint node, String queue) {
        Requests.send(node, queue, "x");
        for (Message message : Requests.receiveNow(node, queue)) {
            Requests.delete(node, queue, message.getReceiptHandle());
        }
    }
}
