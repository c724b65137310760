package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.SluiceClient;
import io.sluice.client.bench.FanoutLoad;
import io.sluice.client.bench.FanoutOptions;
import io.sluice.client.bench.FanoutResult;
import io.sluice.client.bench.StreamTarget;
import io.sluice.client.bench.TopicTarget;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.NodeProcess;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A standard topic, a FIFO topic and a stream, each over all tablets, through kills and pauses of real nodes. */
@Tag("cluster")
final class FanoutFaultsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.sharedByFaults();

    private static final FanoutOptions LOAD = new FanoutOptions(3, 5, 512, 100, 0, 600, 90, true);

    @Test
    @Timeout(600)
    void everyReaderGetsEverythingOnceAndInOrder() throws InterruptedException {
        Cluster cluster = CLUSTER.get();
        try (SluiceClient client = cluster.client();
                FanoutLoad standard = topic(client, false);
                FanoutLoad fifo = topic(client, true);
                FanoutLoad stream = FanoutLoad.start(new StreamTarget(client, 4, 2, Duration.ofMillis(200)), LOAD)) {
            List<FanoutLoad> loads = List.of(standard, fifo, stream);
            awaitProgress(loads);
            for (NodeProcess node : cluster.nodes()) {
                node.whilePaused(() -> awaitProgress(loads));
                awaitProgress(loads);
            }
            NodeProcess leader = cluster.leader();
            leader.kill();
            awaitProgress(loads);
            leader.start();
            cluster.awaitLed();
            awaitProgress(loads);
            cluster.nodes().forEach(NodeProcess::kill);
            cluster.nodes().forEach(NodeProcess::start);
            cluster.awaitLed();
            awaitProgress(loads);

            loads.forEach(FanoutLoad::stop);
            for (FanoutLoad load : loads) {
                FanoutResult result = load.await(line -> {});
                System.out.println(result.acknowledged() + " acknowledged, " + result.received() + " received, "
                        + result.faults());
                assertThat(result.isClean()).as("%s", result).isTrue();
            }
            assertThat(cluster.awaitConverged()).isEmpty();
        }
    }

    private static FanoutLoad topic(SluiceClient client, boolean fifo) {
        return FanoutLoad.start(
                new TopicTarget(client, new TopicTarget.Shape(3, 2, TopicTarget.Delivery.ENVELOPE, fifo)), LOAD);
    }

    private static void awaitProgress(List<FanoutLoad> loads) {
        for (FanoutLoad load : loads) {
            long wanted = load.acknowledged() + 50;
            Awaitility.await().atMost(Cluster.HEALTHY_WITHIN).until(() -> load.acknowledged() >= wanted);
        }
    }
}
