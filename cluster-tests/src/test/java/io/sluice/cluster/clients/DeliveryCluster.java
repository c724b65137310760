package io.sluice.cluster.clients;

import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.DeliveredFiles;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.TestHandler;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three nodes whose buckets are folders, and a client. */
abstract class DeliveryCluster {
    private static final Path SHARED =
            Path.of("target", "clusters", "deliveries-" + System.nanoTime()).toAbsolutePath();
    static final Path BUCKETS = SHARED.resolve("buckets");

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(() -> ClusterPlan.ofThree()
            .withHeap(640)
            .with(TestHandler.ALLOWED_NETWORKS, TestHandler.LOOPBACK)
            .with("SLUICE_FIREHOSE_DIRECTORY", BUCKETS.toString())
            .with("SLUICE_TIER_LOCATION", SHARED.resolve("tier").toString()));

    final Cluster cluster = CLUSTER.get();
    final SluiceClient client = cluster.client();
    final Operator operator = new Operator(cluster);
    final String endpoint = cluster.httpAddress(cluster.node(1));

    @AfterEach
    void closeClient() {
        client.close();
    }

    static ConditionFactory eventually() {
        return Awaitility.await().atMost(Cluster.HEALTHY_WITHIN.multipliedBy(2));
    }

    static DeliveredFiles files(String folder) {
        return new DeliveredFiles(BUCKETS.resolve(folder));
    }

    static String duckDb(String sql) {
        return AwsClients.python("duckdb_query.py").output(sql).strip();
    }
}
