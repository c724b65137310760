package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.NumberedWrites;
import io.sluice.cluster.harness.Operator;
import java.io.IOException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Growth by a longer list of members, as the chart does it. */
@Tag("operations")
final class ListedMembersTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER =
            ClusterExtension.of(() -> ClusterPlan.ofOne().with("SLUICE_CLUSTER_ADD_LISTED_MEMBERS", "true"));

    private final Cluster cluster = CLUSTER.get();

    @Test
    @Timeout(400)
    void listedNodesCountOnlyOnceTheyRunAndAreThenAdded() throws IOException {
        NodeProcess founder = cluster.node(1);
        try (NumberedWrites writes = new NumberedWrites(cluster, "grown")) {
            cluster.prepareNode("n2", 2);
            cluster.prepareNode("n3", 3);
            cluster.rewriteConfigurations();
            founder.kill();
            founder.start();

            Awaitility.await().atMost(Cluster.HEALTHY_WITHIN).until(() -> cluster.isReady(founder));
            writes.awaitMore();
            assertThat(cluster.nodeStatuses()).hasSize(1);

            new Operator(cluster).awaitSettled();

            assertThat(cluster.nodeStatuses()).hasSize(3);
            int written = writes.finish();
            founder.kill();
            writes.check(cluster, written, written);
        }
    }
}
