package io.sluice.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.Reply;
import io.sluice.node.model.NodeId;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplicaRebuildTest {
    @Test
    void aLeaderIsRebuiltUnderLoadAndAppliesEachEntryOnce(@TempDir Path folder) throws Exception {
        try (TestCluster cluster = new TestCluster(folder).startAll(TestCluster.LIMITS)) {
            cluster.proposeAnywhere(5, 10);
            NodeId leader = cluster.leader();

            CompletableFuture<Void> rebuilt = cluster.host(leader)
                    .copies()
                    .rebuild(TestCluster.TABLET, cluster.followers().get(0));
            while (!rebuilt.isDone()) {
                cluster.proposeAnywhere();
            }
            rebuilt.join();

            cluster.proposeAnywhere();
            assertThat(cluster.host(leader)
                            .hosted(TestCluster.TABLET)
                            .orElseThrow()
                            .installer()
                            .opened()
                            .rows()
                            .toString())
                    .endsWith("g1/rows");
            await().until(() -> rows(cluster, leader)
                    .equals(rows(cluster, cluster.followers().get(1))));
            assertThat(cluster.fatal).isEmpty();
        }
    }

    private static Reply rows(TestCluster cluster, NodeId node) {
        return cluster.host(node)
                .queryStale(TestCluster.TABLET, new CatalogQuery.DescribeCluster())
                .orElseThrow();
    }
}
