package io.sluice.cluster.random;

import static org.awaitility.Awaitility.await;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whole nodes in this JVM, because only there can a node fail at one line of another. */
@Tag("operations")
final class AddedNodeTest {
    @Test
    @Timeout(400)
    void aNodeThatFailedWhileItWasAddedElectsTheSuccessorOfAFailedLeader() throws Exception {
        Path directory = Path.of("target/clusters/added-node").toAbsolutePath();
        ClusterPlan plan =
                ClusterPlan.of(4).with("SLUICE_CLUSTER_DATA_TABLETS", "1").with("SLUICE_RAFT_CLOSE_MAX", "0ms");
        try (EmbeddedCluster nodes = new EmbeddedCluster(plan, directory)) {
            Cluster cluster = nodes.cluster();
            Operator operator = new Operator(cluster);
            NodeProcess added = cluster.node(4);
            operator.awaitSettled();
            operator.run("cluster balance off");
            operator.run("node remove " + added.id());
            await().atMost(Cluster.HEALTHY_WITHIN).until(() -> !added.isAlive());

            // The catalog's leader has the joint configuration, and has not sent it. The other three commit it.
            CompletableFuture<NodeProcess> leader = new CompletableFuture<>();
            nodes.at("old=peers", node -> {
                nodes.crash(added, () -> {});
                nodes.at("old=null", same -> leader.complete(node));
            });
            added.start();
            operator.run("node add --no-wait " + added.place());
            NodeProcess failed = leader.get(2, TimeUnit.MINUTES);
            nodes.crash(failed, () -> {});
            await().atMost(Cluster.HEALTHY_WITHIN).until(() -> !failed.isAlive() && !added.isAlive());
            nodes.start(added);

            await("the catalog to commit")
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .ignoreExceptions()
                    .until(() -> !cluster.createQueue("afterwards", Map.of()).isEmpty());
            nodes.assertSafe();
        }
    }
}
