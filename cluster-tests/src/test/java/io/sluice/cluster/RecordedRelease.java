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
import io.sluice.cluster.harness.TestHandler;
import io.sluice.cluster.harness.Zips;
import java.io.IOException;
import java.net.URI;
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
 * nodes, with their tier, key file and backup. The backup of format 4 is a file of its own.
 */
record RecordedRelease(Release release) {
    static final String IN_THE_LOG = "only in the log";

    /** The release's clock was so far ahead. Log time never goes back, so nothing expires before then. */
    private static final Duration CLOCK_AHEAD = Duration.ofDays(36_500);

    /** Encrypted data does not compress, and the recording is committed. */
    private static final int ENCRYPTED_RECORD_BYTES = 4_000;

    /** A backup must be complete within this time, and its test waits for the rest of it. */
    private static final Duration BACKUP_MAX = Duration.ofSeconds(8);

    /** The same for killing the nodes. */
    private static final Duration KILL_MAX = Duration.ofSeconds(3);

    Path directory() {
        return Path.of("target", "clusters", name()).toAbsolutePath();
    }

    private Path backups() {
        return directory().resolve("backups");
    }

    /** Without the encryption that those releases claimed for every queue. */
    List<String> answers() throws IOException {
        return Files.readAllLines(file("-answers.txt")).stream()
                .filter(line -> !line.endsWith("SqsManagedSseEnabled = true"))
                .toList();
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
        configureRemote(cluster);
        return cluster;
    }

    /** Returns one running node of this build, which was restored from the recorded backup. */
    Cluster restore() throws IOException {
        try (Cluster stopped = unpack()) {
            if (!release.hasPlacement()) {
                Zips.unpack(file("-backup.zip"), backups());
            }
            ClusterPlan plan = release.hasPlacement() ? configure(ClusterPlan.ofOne()) : ClusterPlan.ofOne();
            Cluster restored = Cluster.prepare(plan, directory().resolve("restored"), "r");
            configureRemote(restored);
            return new Operator(stopped).restore(backups().toString(), restored);
        }
    }

    private void configureRemote(Cluster cluster) throws IOException {
        if (release.hasLimitsAndLinks()) {
            StoredLinks.configure(cluster, cluster.httpAddress(cluster.node(1)));
        }
    }

    /** Call this first: where the recorded account has reached its quota, all senders are refused until then. */
    void liftQuota(Cluster cluster, SluiceClient client) {
        if (release.hasLimitsAndLinks()) {
            new StoredLimits(cluster, client).liftQuota();
        }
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
        if (release.hasLimitsAndLinks()) {
            answers.putAll(new StoredLimits(cluster, client).described());
            answers.putAll(new StoredLinks(cluster, client).described());
            answers.putAll(new StoredJobs(cluster, client).described());
        }
        return Facts.of(answers);
    }

    /** Resumes all work. Each part does what was left, and repeats nothing. */
    void assertResumed(Cluster cluster, SluiceClient client) throws IOException {
        if (!release.hasLimitsAndLinks()) {
            assertDeliveriesResumed(cluster, client);
            return;
        }
        StoredLimits limits = new StoredLimits(cluster, client);
        StoredLinks links = new StoredLinks(cluster, client);
        StoredJobs jobs = new StoredJobs(cluster, client);
        // These go on side by side, which saves time.
        limits.resume();
        links.resume();
        try (TestHandler handler = jobs.resume()) {
            assertDeliveriesResumed(cluster, client);
            jobs.assertFinished(handler);
        }
        limits.assertFinished();
        links.assertFinished();
        new StoredBacklog(cluster, client).assertFinished();
    }

    private void assertDeliveriesResumed(Cluster cluster, SluiceClient client) throws IOException {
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
    private ClusterPlan configure(ClusterPlan nodes) {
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
                TestHandler relay = StoredLinks.startLossyRelay(cluster);
                SluiceClient client = cluster.client()) {
            StoredPlacement.writeKeys(directory());
            StoredLinks.configure(cluster, URI.create(relay.url()).resolve("/").toString());
            store(cluster, client);
        }
        // Configurations and text logs name the folders of the machine that recorded.
        Zips.pack(
                directory(), path -> !path.getFileName().toString().matches("LOG.*|n\\d\\.(log|yaml.*)"), file(".zip"));
    }

    private void store(Cluster cluster, SluiceClient client) throws IOException {
        Operator operator = new Operator(cluster);
        StoredThings things = new StoredThings(cluster);
        StoredFanout fanout = new StoredFanout(cluster, client);
        StoredBacklog backlog = new StoredBacklog(cluster, client);
        StoredLimits limits = new StoredLimits(cluster, client);
        operator.awaitSettled();
        Instant backlogSent = backlog.store();
        new StoredJobs(cluster, client).store();
        new StoredLinks(cluster, client).store();
        fanout.store();
        new StoredPlacement(cluster, client).store();
        new StoredDeliveries(cluster, client, directory()).store();
        unfinishedWork(cluster, client).store();
        limits.store();
        things.store(Instant.now().plus(CLOCK_AHEAD)); // last, because its leases and its deduplication end soon

        limits.reachQuota();
        backlog.expireAfter(BACKUP_MAX, backlogSent);
        operator.run("backup create " + backups());
        backlog.keep();
        backlog.assertWhole();
        limits.liftQuota();

        cluster.nodes().forEach(NodeProcess::stop);
        operator.awaitSettled();
        things.send(IN_THE_LOG);
        fanout.write(IN_THE_LOG, ENCRYPTED_RECORD_BYTES);
        Files.write(file("-answers.txt"), ask(cluster, client, things));
        Files.write(file("-ids.txt"), things.ids());
        limits.reachQuota();
        backlog.expireAfter(KILL_MAX, backlogSent);
        backlog.assertWhole();
        cluster.nodes().forEach(NodeProcess::kill);
    }
}
