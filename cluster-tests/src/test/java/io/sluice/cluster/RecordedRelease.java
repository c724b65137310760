package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Facts;
import io.sluice.cluster.harness.NodeProcess;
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

/**
 * The files that a release wrote, and what it answered. Part of the data is in RocksDB, part only in the logs of nodes
 * that were killed. Before placement a recording is one node's data directory. Since then it holds those of four
 * nodes, with their tier, key file and backup.
 */
record RecordedRelease(Release release) {
    static final String IN_THE_LOG = "only in the log";

    /** The release's clock was so far ahead. Log time never goes back, so nothing expires before then. */
    private static final Duration CLOCK_AHEAD = Duration.ofDays(36_500);

    /** Encrypted data does not compress, and the recording is committed. */
    private static final int ENCRYPTED_RECORD_BYTES = 4_000;

    Path directory() {
        return Path.of("target", "clusters", name()).toAbsolutePath();
    }

    Path backups() {
        return directory().resolve("backups");
    }

    List<String> answers() throws IOException {
        return Files.readAllLines(file("-answers.txt"));
    }

    List<String> ids() throws IOException {
        return Files.readAllLines(file("-ids.txt"));
    }

    private Path file(String suffix) {
        return Path.of("src/test/resources/released", name() + suffix);
    }

    /** Named after the constant, because two releases may have one format. */
    private String name() {
        return release.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns nodes of this build that have the recorded files, and are not started. */
    Cluster unpack() throws IOException {
        if (Boolean.getBoolean("golden.rewrite") && !Files.exists(file(".zip"))) {
            record();
        }
        Cluster cluster = Cluster.prepare(plan(), directory(), "n");
        Zips.unpack(
                file(".zip"),
                release.hasPlacement() ? directory() : cluster.node(1).dataDirectory());
        return cluster;
    }

    /** What a cluster answers now, in the form of {@link #answers}. */
    List<String> ask(Cluster cluster, SluiceClient client, StoredThings things) {
        SortedMap<String, Object> answers = things.described();
        if (release.hasFanout()) {
            answers.putAll(new StoredFanout(cluster, client).described());
        }
        if (release.hasPlacement()) {
            answers.putAll(new StoredPlacement(cluster, client).described());
        }
        if (release.hasDeliveries()) {
            answers.putAll(new StoredDeliveries(cluster, client, directory()).described());
        }
        return Facts.of(answers);
    }

    /** Resumes all deliveries and handlers. Each does what was left, and repeats nothing. */
    void assertResumed(Cluster cluster, SluiceClient client) throws IOException {
        if (release.hasDeliveries()) {
            new StoredDeliveries(cluster, client, directory()).assertResumed();
        }
        if (release.hasRecordedUnfinishedWork()) {
            unfinishedWork(cluster, client).assertFinished();
        }
    }

    private StoredUnfinishedWork unfinishedWork(Cluster cluster, SluiceClient client) {
        return new StoredUnfinishedWork(cluster, client, directory().resolve(StoredDeliveries.BUCKETS));
    }

    /** Gives nodes the recorded key file, tier and buckets. */
    ClusterPlan configure(ClusterPlan nodes) {
        ClusterPlan plan = StoredPlacement.configure(nodes, directory());
        return release.hasDeliveries() ? StoredDeliveries.configure(plan, directory()) : plan;
    }

    private ClusterPlan plan() {
        return release.hasPlacement() ? configure(ClusterPlan.of(4)) : ClusterPlan.ofOne();
    }

    private void record() throws IOException {
        assertThat(release).as("earlier recordings are never made again").isEqualTo(Release.newest());
        ClusterPlan plan = plan().running(release.node())
                // Nodes and backups store these paths, so they must not name the folder of the machine that records.
                .with("SLUICE_TIER_LOCATION", "/proc/self/cwd/tier")
                .with("SLUICE_FIREHOSE_DIRECTORY", "/proc/self/cwd/" + StoredDeliveries.BUCKETS)
                .with("LD_PRELOAD", "/usr/$LIB/faketime/libfaketimeMT.so.1")
                .with("FAKETIME", "+" + CLOCK_AHEAD.toDays() + "d")
                .with("FAKETIME_DONT_FAKE_MONOTONIC", "1")
                .with("FAKETIME_FORCE_MONOTONIC_FIX", "0");
        try (Cluster cluster = Cluster.prepare(plan, directory(), "n");
                SluiceClient client = cluster.client()) {
            Operator operator = new Operator(cluster);
            StoredThings things = new StoredThings(cluster);
            StoredFanout fanout = new StoredFanout(cluster, client);
            StoredPlacement.writeKeys(directory());
            operator.awaitSettled();
            things.store(Instant.now().plus(CLOCK_AHEAD));
            fanout.store();
            new StoredPlacement(cluster, client).store();
            new StoredDeliveries(cluster, client, directory()).store();
            unfinishedWork(cluster, client).store();
            operator.run("backup create " + backups());
            cluster.nodes().forEach(NodeProcess::stop);
            operator.awaitSettled();
            things.send(IN_THE_LOG);
            fanout.write(IN_THE_LOG, ENCRYPTED_RECORD_BYTES);
            Files.write(file("-answers.txt"), ask(cluster, client, things));
            Files.write(file("-ids.txt"), things.ids());
        }
        // Configurations and text logs name the folders of the machine that recorded.
        Zips.pack(
                directory(), path -> !path.getFileName().toString().matches("LOG.*|n\\d\\.(log|yaml.*)"), file(".zip"));
    }
}
