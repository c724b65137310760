package io.sluice.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three nodes become one, whose files have damage that nobody has noticed. */
@Tag("operations")
final class ShrinkTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(() ->
            ClusterPlan.ofThree().with("SLUICE_RAFT_SNAPSHOT_INTERVAL", "1s").with("SLUICE_CLUSTER_DATA_TABLETS", "1"));

    private static final String QUEUE = "backlog";

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);

    @Test
    @Timeout(400)
    void theDamageIsRepairedWhileTheOtherCopiesExist() throws IOException {
        List<String> bodies = IntStream.range(0, 30)
                .mapToObj(number -> QUEUE + number + "x".repeat(20_000))
                .toList();
        cluster.createQueue(QUEUE, Map.of());
        try (SluiceClient client = cluster.client()) {
            bodies.forEach(body -> client.queues().send(QUEUE, OutgoingMessage.of(body)));
        }
        NodeProcess last = cluster.node("n1");
        DamagedReplicaTest.awaitFlush(cluster);

        assertThat(DamagedReplicaTest.alter(last, "log_.*", QUEUE + "10x")).isPositive();
        remove(cluster.node("n3"));
        assertThat(last.log()).content().contains("replaced a damaged replica");
        DamagedReplicaTest.awaitFlush(cluster);
        assertThat(DamagedReplicaTest.alter(last, ".*\\.blob", QUEUE + "20x")).isPositive();
        remove(cluster.node("n2"));

        last.kill();
        operator.awaitSettled();
        try (SluiceClient client = cluster.client()) {
            assertThat(Topics.drain(client, QUEUE))
                    .map(message -> message.body())
                    .containsExactlyInAnyOrderElementsOf(bodies);
        }
    }

    private void remove(NodeProcess node) {
        assertThat(operator.run("node remove --timeout 120 " + node))
                .contains("verifying the remaining replicas", node + " is removed");
        cluster.forget(node);
    }
}
