package io.sluice.cluster;

import io.sluice.cluster.harness.Certificates;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.Release;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of the last release goes through a {@link RollingUpgrade}, and keeps all that it has. */
@Timeout(900)
final class UpgradeTest {
    @Test
    @Tag("ci")
    void fromTheNewestRelease() throws Exception {
        upgrade(ClusterPlan.ofThree(), "");
    }

    @Test
    @Tag("operations")
    void fromTheNewestReleaseWithTlsBetweenTheNodes(@TempDir Path folder) throws Exception {
        Certificates certificates = Certificates.in(folder);
        certificates.issue();
        // One certificate does for all, because they have the same host.
        ClusterPlan plan = ClusterPlan.ofThree()
                .with(
                        "SLUICE_TLS_PEER_CERTIFICATE_FILE",
                        certificates.file("n1.pem").toString())
                .with("SLUICE_TLS_PEER_KEY_FILE", certificates.file("n1.key").toString())
                .with("SLUICE_TLS_PEER_CA_FILE", certificates.authorities().toString());

        upgrade(plan, "-tls");
    }

    private static void upgrade(ClusterPlan plan, String suffix) throws Exception {
        Release release = Release.newest();
        Path directory = Path.of("target", "clusters", "upgrade-from-" + release + suffix);
        try (Cluster cluster = Cluster.start(plan.running(release.node()), directory)) {
            new RollingUpgrade(cluster).run();
        }
        Directories.delete(directory);
    }
}
