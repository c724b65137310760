package io.sluice.cluster;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.Release;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A cluster of each release goes through a {@link RollingUpgrade}, and keeps all that it has. */
@Timeout(900)
final class UpgradeTest {
    @Test
    @Tag("ci")
    void fromTheNewestRelease() throws Exception {
        upgrade(Release.newest(), ClusterPlan.ofThree(), "");
    }

    @Test
    @Tag("operations")
    void fromTheNewestReleaseWithTls() throws Exception {
        upgrade(Release.newest(), ClusterPlan.ofThree().withTls(), "-tls");
    }

    static Stream<Release> olderReleases() {
        return Stream.of(Release.values()).filter(release -> release != Release.newest());
    }

    @ParameterizedTest
    @MethodSource("olderReleases")
    @Tag("release")
    void fromAnOlderRelease(Release release) throws Exception {
        upgrade(release, ClusterPlan.ofThree(), "");
    }

    private static void upgrade(Release release, ClusterPlan plan, String suffix) throws Exception {
        Path directory = Path.of("target", "clusters", "upgrade-from-" + release + suffix);
        try (Cluster cluster = Cluster.start(plan.running(release.node()), directory)) {
            new RollingUpgrade(cluster, release).run();
        }
        Directories.delete(directory);
    }
}
