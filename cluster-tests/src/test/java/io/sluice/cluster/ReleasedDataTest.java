package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Release;
import io.sluice.cluster.harness.StoredFanout;
import io.sluice.cluster.harness.StoredThings;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The data that a release wrote opens whole. For a new {@link Release}, {@code -Dgolden.rewrite=true} records it; that
 * needs libfaketime.
 */
@Timeout(600) // recording takes minutes
final class ReleasedDataTest {
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"FORMAT_10", "VERSION_0_3"})
    @Tag("verify")
    void everythingThatAReleaseStoredIsThere(Release release) throws Exception {
        assertOpensWhole(release, false);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("release")
    void killsDuringTheRaiseOfItsFormatAndALateFollowerLoseNothing(Release release) throws Exception {
        assertOpensWhole(release, true);
    }

    /** All but one of several nodes raise the format and commit further entries, which leaves that one behind. */
    private static void startWithFaults(Cluster cluster, Release release) throws IOException {
        List<NodeProcess> majority =
                cluster.nodes().subList(0, Math.max(1, cluster.nodes().size() - 1));
        if (release.format() < Release.newest().format()) {
            new FormatKills(cluster).atTheFirstStart(majority);
        }
        majority.forEach(NodeProcess::start);
        await().atMost(Cluster.HEALTHY_WITHIN).until(() -> majority.stream().allMatch(cluster::isReady));
    }

    private static void assertOpensWhole(Release release, boolean withFaults) throws Exception {
        RecordedRelease recorded = new RecordedRelease(release);
        try (Cluster cluster = recorded.unpack();
                SluiceClient client = cluster.client()) {
            if (withFaults) {
                startWithFaults(cluster, release);
            }
            cluster.nodes().forEach(NodeProcess::start);
            cluster.awaitLed();
            recorded.liftQuota(cluster, client);
            StoredThings things = new StoredThings(cluster, recorded.ids());

            assertThat(recorded.ask(cluster, client, things)).containsAll(recorded.answers());
            if (withFaults) {
                new FormatKills(cluster).whileFinalizing();
            }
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

    /** Every build restores the same kinds of data from the newest recording. */
    @ParameterizedTest
    @EnumSource(names = {"FORMAT_10", "VERSION_0_3"})
    @Tag("release")
    void aBackupOfFormat10IsRestored(Release release) throws Exception {
        itsBackupIsRestoredWithItsKeysAndItsTier(release);
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"FORMAT_1", "FORMAT_4", "FORMAT_10", "VERSION_0_3"})
    @Tag("ci")
    void itsBackupIsRestoredWithItsKeysAndItsTier(Release release) throws Exception {
        RecordedRelease recorded = new RecordedRelease(release);
        try (Cluster restored = recorded.restore();
                SluiceClient client = restored.client()) {
            recorded.liftQuota(restored, client);
            new StoredPlacement(restored, client).assertReadable();
            new StoredFanout(restored, client).assertPassedOn("before the split", "after the split");
            recorded.assertResumed(restored, client);
        }
        Directories.delete(recorded.directory());
    }

    /** The command line of that release made it, from a node of that release on the recorded data. */
    @Test
    @Tag("release")
    void aBackupOfFormat4IsRestored() throws Exception {
        RecordedRelease recorded = new RecordedRelease(Release.FORMAT_4);
        try (Cluster restored = recorded.restore();
                SluiceClient client = restored.client()) {
            StoredThings things = new StoredThings(restored, recorded.ids());
            assertThat(recorded.ask(restored, client, things)).containsAll(recorded.answers());

            StoredFanout fanout = new StoredFanout(restored, client);
            fanout.write("after the restore");
            fanout.assertPassedOn(
                    "before the split", "after the split", RecordedRelease.IN_THE_LOG, "after the restore");
        }
        Directories.delete(recorded.directory());
    }
}
