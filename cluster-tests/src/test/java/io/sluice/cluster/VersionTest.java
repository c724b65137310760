package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Launcher;
import io.sluice.cluster.harness.Operator;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** All packages and programs have the version of the root {@code pom.xml}. */
@Tag("verify")
final class VersionTest {
    private static final String SCRIPT = "../deploy/version";

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    @Test
    void everyPackageHasTheVersion() {
        Commands.Result check = Commands.attempt("bash", SCRIPT, "--check");

        assertThat(check.exitCode()).as(check.output()).isZero();
    }

    @Test
    void bothProgramsAndTheStatusShowTheVersion() {
        String version = Commands.attempt("bash", SCRIPT).output().strip();
        Cluster cluster = CLUSTER.get();
        Launcher launcher = Launcher.forNodes(1, "VersionTest", Map.of());

        assertThat(version).matches("\\d+\\.\\d+\\.\\d+");
        assertThat(launcher.run("--version").output().lines()).contains("sluice " + version);
        assertThat(launcher.run("queue", "list", "--version").output().lines()).contains("sluice " + version);
        assertThat(cluster.node(1).run("--version").output().lines()).contains("sluice-node " + version);
        assertThat(new Operator(cluster).run("status").lines())
                .filteredOn(line -> line.contains(" " + version + " "))
                .hasSameSizeAs(cluster.nodes());
    }
}
