package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.Launcher;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.NumberedWrites;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Release 0.4.0 has a port for Raft in its configuration and in its members, and this build has none. */
@Tag("release")
@Timeout(600)
final class FormerRaftPortTest {
    private final Path release = Release.VERSION_0_4.node();

    @Test
    void theReleaseChangesTheMembersThatThisBuildHasStored() throws Exception {
        Path directory = Path.of("target", "clusters", "former-raft-port");
        try (Cluster cluster = Cluster.start(ClusterPlan.ofThree().running(release), directory)) {
            Operator operator = new Operator(cluster);
            restartAll(cluster, Optional.empty());
            try (NumberedWrites writes = new NumberedWrites(cluster, "kept")) {
                NodeProcess added = cluster.prepareNode("n4", 4);
                operator.run("node add --no-wait " + added.place());
                operator.awaitSettled();

                restartAll(cluster, Optional.of(release));
                assertThat(operator.run("node remove --timeout 120 n4")).contains("n4 is removed");
                cluster.forget(added);

                writes.awaitMore();
                int written = writes.finish();
                writes.check(cluster, written, written);
            }
            assertThat(cluster.awaitConverged()).isEmpty();
        }
        Directories.delete(directory);
    }

    private static void restartAll(Cluster cluster, Optional<Path> jar) {
        for (NodeProcess node : cluster.nodes()) {
            node.stop();
            node.install(jar);
            node.start();
            cluster.awaitLed();
        }
    }

    @Test
    void sluiceUpGoesOnInADirectoryOfTheReleaseAndKeepsTheWayBack() throws Exception {
        Launcher launcher = Launcher.forNodes(1, "former-raft-port-up", Map.of());
        Path file = writeAsTheReleaseDid(launcher);
        withTheRelease(launcher, file, () -> {
            succeed(launcher, "queue", "create", "orders");
            succeed(launcher, "send", "orders", "before the upgrade");
        });

        try {
            succeed(launcher, "up");
            assertThat(succeed(launcher, "receive", "orders", "--delete")).contains("before the upgrade");
            succeed(launcher, "send", "orders", "after the upgrade");
        } finally {
            launcher.run("down");
        }

        assertThat(file).content().doesNotContain("raftPort");
        withTheRelease(
                launcher,
                file.resolveSibling("node.yaml.old"),
                () -> assertThat(succeed(launcher, "receive", "orders")).contains("after the upgrade"));
        launcher.deleteData();
    }

    private static Path writeAsTheReleaseDid(Launcher launcher) throws IOException {
        Path folder = Files.createDirectories(launcher.data().resolve("n1"));
        int port = launcher.port();
        Files.writeString(launcher.data().resolve("port"), port + "\n");
        return Files.writeString(folder.resolve("node.yaml"), """
            # Written by sluice up; config/node.yaml explains every key.
            nodeId: n1
            dataDir: "%s/n1/data"
            firehose: {directory: "%s/buckets"}
            cluster:
              members:
                - {id: n1, host: 127.0.0.1, grpcPort: %s, httpPort: %s, peerPort: %s, raftPort: %s}
            """.formatted(
                        launcher.data(), launcher.data(), port, port + 1, port + 2, port + 3));
    }

    private void withTheRelease(Launcher launcher, Path file, Runnable calls) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Path log = Files.createTempFile(launcher.data(), "release", ".log");
        ProcessBuilder builder = new ProcessBuilder(
                        java,
                        "-Xmx512m",
                        "-XX:TieredStopAtLevel=1",
                        "-jar",
                        release.toString(),
                        "--config",
                        file.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("SLUICE_"));
        Process node = builder.start();
        try {
            await("the start of the release")
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .untilAsserted(() -> assertThat(log).content().contains("node started"));
            calls.run();
        } finally {
            node.destroy();
            node.waitFor();
        }
    }

    private static String succeed(Launcher launcher, String... words) {
        Commands.Result result = launcher.run(words);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }
}
