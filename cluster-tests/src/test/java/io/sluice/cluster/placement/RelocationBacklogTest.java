package io.sluice.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Relocations;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A queue that is far larger than the heap relocates, although senders flood it. */
@Tag("release")
final class RelocationBacklogTest {
    private static final int MEGABYTES = Integer.getInteger("backlog.megabytes", 2_000);
    private static final int BODY_BYTES = 20_000;
    private static final int FLOOD_BODY_BYTES = 2_000;
    private static final int FLOOD_THREADS = 8;

    @RegisterExtension
    static final ClusterExtension CLUSTER =
            ClusterExtension.of(() -> ClusterPlan.ofThree().withHeap(640).optimized());

    @Test
    @Timeout(1800)
    void aBacklogLargerThanTheHeapRelocatesUnderAFlood() {
        Cluster cluster = CLUSTER.get();
        try (SluiceClient client = cluster.client();
                Repeaters flood = new Repeaters()) {
            int waiting = MEGABYTES * (1_000_000 / BODY_BYTES);
            NumberedBacklog backlog = new NumberedBacklog(client, "backlog").fill(waiting, BODY_BYTES);
            for (int thread = 0; thread < FLOOD_THREADS; thread++) {
                flood.start(Duration.ZERO, _ -> backlog.sendBatch(FLOOD_BODY_BYTES));
            }
            long fromNanos = System.nanoTime();
            new Relocations(cluster).complete(Relocations.request("backlog", true));
            System.out.printf(
                    "%,d MB relocated in %,d s, while %,d further messages arrived%n",
                    MEGABYTES, Duration.ofNanos(System.nanoTime() - fromNanos).toSeconds(), backlog.sent() - waiting);
            flood.finish();
            backlog.assertWhole();
        }
        assertThat(cluster.nodes()).allMatch(NodeProcess::isAlive);
    }
}
