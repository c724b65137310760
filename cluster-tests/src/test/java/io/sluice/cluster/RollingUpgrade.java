package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.ListNodesRequest;
import io.sluice.api.v1.NodeStatus;
import io.sluice.client.SluiceClient;
import io.sluice.client.TopicMessage;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.FaultRun;
import io.sluice.cluster.harness.Leaders;
import io.sluice.cluster.harness.MixedLoad;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Release;
import io.sluice.cluster.harness.StoredThings;
import io.sluice.cluster.harness.Topics;
import io.sluice.cluster.harness.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Upgrades three nodes of the last release one by one under load, takes them back, upgrades them again, and finalizes.
 * Each stage ends with the comparison of all replicas, whoever leads them and whatever its release.
 */
final class RollingUpgrade {
    private final Cluster cluster;
    private final Release release = Release.newest();
    private final Operator operator;
    private final FormatKills kills;
    private final Path backups;
    private final StoredThings things;

    /** The node that is upgraded first, and goes back first. */
    private final NodeProcess first;

    private Map<String, Object> stored = Map.of();
    private List<String> queuesInBackup = List.of();

    RollingUpgrade(Cluster cluster) {
        this.cluster = cluster;
        this.kills = new FormatKills(cluster);
        this.operator = new Operator(cluster);
        this.backups = cluster.directory().resolve("backups");
        this.things = new StoredThings(cluster);
        this.first = cluster.node(1);
    }

    void run() throws Exception {
        things.store(Instant.now());
        cluster.createQueue("subscriber", Map.of());
        stored = things.described();

        underLoad("newer-follower", load -> upgrade(first));
        underLoad("newer-leader", load -> Leaders.gather(cluster, first));
        int newest = newestUnderstood(first);
        // Until a change needs a new format, this build has that of the newest release.
        assertThat(newest).isGreaterThanOrEqualTo(release.format());
        boolean raisesFormat = newest > release.format();
        assertTheFormatWaitsForAllNodes(raisesFormat);

        underLoad("all-newer-and-one-back", load -> upgradeAllAndTakeOneBack(raisesFormat));
        assertThat(kills.formats(cluster.node(2))).containsOnly(release.format());
        underLoad("all-back-and-finalized", load -> {
            takeAllBack(load);
            upgradeAllAndFinalize(raisesFormat);
        });
        await("the newest format on every tablet")
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> kills.formats(first).equals(Set.of(newest)));
        assertThat(cluster.nodeStatuses()).map(NodeStatus::getFormat).containsOnly(newest);
        assertNothingIsLost();
        things.assertRemembered();
        assertATopicReachesAnOldQueue();
        assertThat(cluster.awaitConverged()).isEmpty();

        if (raisesFormat) {
            assertTheReleaseRefusesTheNewFormat(cluster.node(3));
        }
        try (Cluster restored = operator.restore(backups.toString(), ClusterPlan.ofOne())) {
            assertThat(queueNames(restored)).as("a backup of %s", release).isEqualTo(queuesInBackup);
        }
    }

    private void underLoad(String name, FaultRun.Faults steps) throws Exception {
        MixedLoad.run(cluster, name, load -> {
            steps.make(load);
            FaultRun.awaitProgress(load);
        });
    }

    private void assertTheFormatWaitsForAllNodes(boolean raisesFormat) {
        assertThat(kills.formats(first)).containsOnly(release.format());

        assertNothingIsLost();
        if (raisesFormat) {
            String address = cluster.endpoint(first).address();
            assertThat(operator.attempt("cluster finalize --endpoints " + address)
                            .output())
                    .contains("n2 runs an earlier release");
        }
    }

    private void upgradeAllAndTakeOneBack(boolean raisesFormat) {
        cluster.nodes().stream().skip(1).forEach(this::upgrade);
        if (raisesFormat) {
            assertThat(operator.run("status")).contains("sluice cluster finalize");
        }

        queuesInBackup = queueNames(cluster);
        operator.run("backup create " + backups);
        first.kill(); // so that the release also replays a log that this build wrote
        restart(first, Optional.of(release.node()));
        Leaders.gather(cluster, first);
    }

    private void takeAllBack(Workload load) {
        cluster.nodes().stream().skip(1).forEach(node -> restart(node, Optional.of(release.node())));
        FaultRun.awaitProgress(load);
        assertNothingIsLost();
        things.renewDeduplication();
        stored = things.described();
    }

    private void upgradeAllAndFinalize(boolean raisesFormat) {
        cluster.nodes().forEach(this::upgrade);
        if (raisesFormat) {
            kills.whileFinalizing();
            operator.awaitSettled();
        }
        operator.run("cluster finalize");
    }

    private void assertNothingIsLost() {
        assertThat(things.described()).isEqualTo(stored);
    }

    private static List<String> queueNames(Cluster cluster) {
        try (SluiceClient client = cluster.client()) {
            return client.queues().listQueues("").stream()
                    .map(url -> url.substring(url.lastIndexOf('/') + 1))
                    .toList();
        }
    }

    private void assertATopicReachesAnOldQueue() {
        try (SluiceClient client = cluster.client()) {
            String topic = client.topics().createTopic("upgraded");
            client.topics().subscribe(topic, "subscriber", Map.of("RawMessageDelivery", "true"));
            client.topics().publish(topic, TopicMessage.of("hello"));
            assertThat(Topics.bodies(client, topic, "subscriber")).containsExactly("hello");
        }
    }

    private void upgrade(NodeProcess node) {
        restart(node, Optional.empty());
    }

    private void restart(NodeProcess node, Optional<Path> jar) {
        node.stop();
        node.install(jar);
        node.start();
        cluster.awaitLed();
    }

    private int newestUnderstood(NodeProcess asked) {
        List<NodeStatus> nodes = cluster.endpoint(asked)
                .admin()
                .listNodes(ListNodesRequest.getDefaultInstance())
                .getNodesList();
        return nodes.stream().mapToInt(NodeStatus::getFormat).max().orElseThrow();
    }

    /** It would go on by its own rules; instead it ends, and leaves its data whole for the later release. */
    private void assertTheReleaseRefusesTheNewFormat(NodeProcess node) throws IOException {
        node.stop();
        long printed = Files.size(node.log());
        node.install(Optional.of(release.node()));
        node.start();
        await("the end of the release on rows of a later format")
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> !node.isAlive());
        // Whether the rows on disk have the format already, or the log will raise it.
        assertThat(Files.readString(node.log()).substring((int) printed))
                .containsAnyOf("which is not known here", "a command of a later format", "understands formats up to");

        node.install(Optional.empty());
        node.start();
        cluster.awaitLed();
        assertThat(cluster.awaitConverged()).isEmpty();
    }
}
