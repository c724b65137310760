package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.ErrorAgent;
import io.sluice.cluster.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No library takes the handling of uncaught errors away from a node. */
@Tag("operations")
final class UncaughtErrorTest {
    @Test
    void anErrorOnAnyThreadEndsARunningNode(@TempDir Path directory) throws IOException {
        Path trigger = directory.resolve("throw");
        ClusterPlan plan = ClusterPlan.ofOne().with("JAVA_TOOL_OPTIONS", ErrorAgent.option(trigger));
        try (Cluster cluster = Cluster.start(plan, Path.of("target", "clusters", "uncaught-error"))) {
            NodeProcess node = cluster.node(1);

            Files.createFile(trigger);

            await().atMost(Cluster.HEALTHY_WITHIN).until(() -> !node.isAlive());
            assertThat(cluster.reasonsForEnding()).singleElement().asString().contains("fatal: thread planted died");
        }
    }
}
