package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.Facts;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Release;
import io.sluice.cluster.harness.StoredFanout;
import io.sluice.cluster.harness.StoredThings;
import io.sluice.cluster.harness.Zips;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A data directory that a release wrote opens whole. Part of each is in RocksDB, part only in the log of a node that
 * was killed. Beside it lies what that release answered.
 *
 * <p>For a new {@link Release}, {@code -Dgolden.rewrite=true} records both; that needs libfaketime.
 */
@Tag("verify")
final class ReleasedDataTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");
    private static final Path CLUSTERS = Path.of("target", "clusters");

    /** The release's clock was so far ahead. Log time never goes back, so nothing expires before then. */
    private static final Duration CLOCK_AHEAD = Duration.ofDays(36_500);

    private static final String IN_THE_LOG = "only in the log";

    @ParameterizedTest
    @EnumSource
    void everythingThatAReleaseStoredIsThere(Release release) throws IOException {
        String name = release.name().toLowerCase(Locale.ROOT).replace('_', '-');
        Path data = RELEASED.resolve(name + ".zip");
        Path answers = RELEASED.resolve(name + "-answers.txt");
        Path ids = RELEASED.resolve(name + "-ids.txt");
        if (Boolean.getBoolean("golden.rewrite") && !Files.exists(data)) {
            record(release, data, answers, ids);
        }
        try (Cluster cluster = Cluster.prepare(ClusterPlan.ofOne(), CLUSTERS.resolve(name), "n");
                SluiceClient client = cluster.client()) {
            Zips.unpack(data, cluster.node(1).dataDirectory());
            cluster.node(1).start();
            cluster.awaitLed();
            StoredThings things = new StoredThings(cluster, Files.readAllLines(ids));
            StoredFanout fanout = new StoredFanout(cluster, client);

            assertThat(facts(release, things, fanout)).containsAll(Files.readAllLines(answers));
            new Operator(cluster).run("cluster finalize");
            assertThat(facts(release, things, fanout)).containsAll(Files.readAllLines(answers));

            things.assertRemembered();
            if (release.hasFanout()) {
                fanout.write("after the upgrade");
                fanout.assertPassedOn("before the split", "after the split", IN_THE_LOG, "after the upgrade");
            }
        }
        Directories.delete(CLUSTERS.resolve(name));
    }

    private static List<String> facts(Release release, StoredThings things, StoredFanout fanout) {
        SortedMap<String, Object> answers = things.described();
        if (release.hasFanout()) {
            answers.putAll(fanout.described());
        }
        return Facts.of(answers);
    }

    private static void record(Release release, Path data, Path answers, Path ids) throws IOException {
        ClusterPlan plan = ClusterPlan.ofOne()
                .running(release.node())
                .with("LD_PRELOAD", "/usr/$LIB/faketime/libfaketimeMT.so.1")
                .with("FAKETIME", "+" + CLOCK_AHEAD.toDays() + "d")
                .with("FAKETIME_DONT_FAKE_MONOTONIC", "1")
                .with("FAKETIME_FORCE_MONOTONIC_FIX", "0");
        try (Cluster cluster = Cluster.start(plan, CLUSTERS.resolve("recording"));
                SluiceClient client = cluster.client()) {
            StoredThings things = new StoredThings(cluster);
            StoredFanout fanout = new StoredFanout(cluster, client);
            things.store(Instant.now().plus(CLOCK_AHEAD));
            if (release.hasFanout()) {
                fanout.store();
            }
            cluster.node(1).stop();
            cluster.node(1).start();
            cluster.awaitLed();
            things.send(IN_THE_LOG);
            if (release.hasFanout()) {
                fanout.write(IN_THE_LOG);
            }
            Files.write(answers, facts(release, things, fanout));
            Files.write(ids, things.ids());
            cluster.node(1).kill();
            // RocksDB's text logs name the folders of the machine that recorded.
            Zips.pack(
                    cluster.node(1).dataDirectory(),
                    file -> !file.getFileName().toString().startsWith("LOG"),
                    data);
        }
    }
}
