package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A first start goes on where the one before it was killed. */
@Tag("faults")
final class InterruptedStartTest {
    /** What appears one after the other while a node founds its cluster; {@code 0} ends the name of the catalog. */
    private static final List<String> STEPS = List.of(
            "identity.properties",
            "raft/*-*0",
            "raft/*-*0/current/raft-meta",
            "raft/*-*0/current/log_inprogress_0",
            "raft/*-*1/current/raft-meta",
            "raft/*-*2/current/log_inprogress_0");

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(ClusterPlan::ofOne);

    @Test
    void aNodeThatIsKilledAtEachStepOfItsFirstStartBecomesReady() throws IOException {
        Cluster cluster = CLUSTER.get();
        NodeProcess node = cluster.node(1);
        node.wipe();

        for (String step : STEPS) {
            node.start();
            await("made " + step + ", see " + node.log())
                    .atMost(Duration.ofSeconds(60))
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> exists(node.dataDirectory(), step));
            node.kill();
        }
        node.start();
        cluster.awaitLed();

        assertThat(cluster.createQueue("first", Map.of())).endsWith("/first");
    }

    @Test
    void noNodeOfANewClusterIsReadyBeforeAllHaveADataTablet(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws IOException {
        try (Cluster cluster = Cluster.prepare(ClusterPlan.ofThree(), directory, "n")) {
            cluster.nodes().forEach(NodeProcess::start);

            await("a ready node, see " + directory)
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> cluster.nodes().stream().anyMatch(cluster::isReady));

            assertThat(cluster.nodes()).allMatch(node -> exists(node.dataDirectory(), "raft/*-*1/current"));
        }
    }

    private static boolean exists(Path directory, String pattern) {
        PathMatcher matcher = FileSystems.getDefault().getPathMatcher("glob:" + pattern);
        try (Stream<Path> files = Files.walk(directory, 4)) {
            return files.anyMatch(file -> matcher.matches(directory.relativize(file)));
        } catch (IOException | UncheckedIOException changing) {
            return false; // files come and go meanwhile
        }
    }
}
