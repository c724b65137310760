package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Release;
import io.sluice.cluster.harness.StoredFanout;
import io.sluice.cluster.harness.StoredThings;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The data that a release wrote opens whole. For a new {@link Release}, {@code -Dgolden.rewrite=true} records it; that
 * needs libfaketime.
 */
final class ReleasedDataTest {
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "FORMAT_10")
    @Tag("verify")
    void everythingThatAReleaseStoredIsThere(Release release) throws Exception {
        RecordedRelease recorded = new RecordedRelease(release);
        try (Cluster cluster = recorded.unpack();
                SluiceClient client = cluster.client()) {
            cluster.nodes().forEach(NodeProcess::start);
            cluster.awaitLed();
            StoredThings things = new StoredThings(cluster, recorded.ids());

            assertThat(recorded.ask(cluster, client, things)).containsAll(recorded.answers());
            new Operator(cluster).run("cluster finalize");
            assertThat(recorded.ask(cluster, client, things)).containsAll(recorded.answers());

            things.assertRemembered();
            if (release.hasFanout()) {
                StoredFanout fanout = new StoredFanout(cluster, client);
                fanout.write("after the upgrade");
                fanout.assertPassedOn(
                        "before the split", "after the split", RecordedRelease.IN_THE_LOG, "after the upgrade");
            }
            recorded.assertResumed(cluster, client);
            if (release.hasPlacement()) {
                new StoredPlacement(cluster, client).assertReadable();
                assertThat(cluster.awaitConverged()).isEmpty();
            }
        }
        Directories.delete(recorded.directory());
    }

    /** The release after it has the same format, and is opened by every build. */
    @Test
    @Tag("release")
    void theFirstReleaseOfFormat10OpensAndIsRestored() throws Exception {
        everythingThatAReleaseStoredIsThere(Release.FORMAT_10);
        itsBackupIsRestoredWithItsKeysAndItsTier(Release.FORMAT_10);
    }

    static Stream<Release> withBackups() {
        return Stream.of(Release.values()).filter(release -> release.hasPlacement() && release != Release.FORMAT_10);
    }

    @ParameterizedTest
    @MethodSource("withBackups")
    @Tag("ci")
    void itsBackupIsRestoredWithItsKeysAndItsTier(Release release) throws Exception {
        RecordedRelease recorded = new RecordedRelease(release);
        ClusterPlan plan = recorded.configure(ClusterPlan.ofOne());
        try (Cluster stopped = recorded.unpack();
                Cluster restored =
                        new Operator(stopped).restore(recorded.backups().toString(), plan);
                SluiceClient client = restored.client()) {
            new StoredPlacement(restored, client).assertReadable();
            new StoredFanout(restored, client).assertPassedOn("before the split", "after the split");
            recorded.assertResumed(restored, client);
        }
        Directories.delete(recorded.directory());
    }
}
