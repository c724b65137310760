package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.CreateTopicRequest;
import io.sluice.api.v1.ListNodesRequest;
import io.sluice.api.v1.ListTabletsRequest;
import io.sluice.api.v1.NodeStatus;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.TabletStatus;
import io.sluice.api.v1.TopicServiceGrpc;
import io.sluice.client.SluiceClient;
import io.sluice.client.TopicMessage;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.FaultRun;
import io.sluice.cluster.harness.Leaders;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Release;
import io.sluice.cluster.harness.StoredThings;
import io.sluice.cluster.harness.Topics;
import io.sluice.cluster.harness.WorkloadPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A cluster of the first release is upgraded node by node under load. Each run ends with the comparison of all
 * replicas, whoever leads them and whatever its release.
 */
@Tag("operations")
final class UpgradeTest {
    private static final int FIRST = 1;

    @RegisterExtension
    static final ClusterExtension CLUSTER =
            ClusterExtension.of(() -> ClusterPlan.ofThree().running(Release.FORMAT_1.node()));

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);
    private final Path backups = cluster.directory().resolve("backups");
    private final StoredThings things = new StoredThings(cluster);

    @Test
    @Timeout(900)
    void aClusterOfTheFirstReleaseIsUpgradedAndKeepsAllThatItHas() throws Exception {
        things.store(Instant.now());
        cluster.createQueue("subscriber", Map.of());
        SortedMap<String, Object> stored = things.described();
        NodeProcess newer = cluster.node(1);

        run("newer-follower", () -> upgrade(newer));
        run("newer-leader", () -> Leaders.gather(cluster, newer));
        assertThat(formats(newer)).containsOnly(FIRST);
        assertNoNewKinds(newer);
        assertThat(things.described()).isEqualTo(stored);

        assertThat(operator.attempt("cluster finalize --endpoints "
                                + cluster.endpoint(newer).address())
                        .output())
                .contains("n2 runs an earlier release");
        run("all-newer-and-back", () -> {
            cluster.nodes().stream().skip(1).forEach(this::upgrade);
            assertThat(operator.run("status")).contains("sluice cluster finalize");
            assertThat(operator.attempt("node remove n3").output()).contains("only after 'sluice cluster finalize'");
            operator.run("backup create " + backups);
            // Killed, so that the first release also replays a log that this one wrote.
            newer.kill();
            newer.install(Optional.of(Release.FORMAT_1.node()));
            newer.start();
            cluster.awaitLed();
            Leaders.gather(cluster, newer);
        });
        assertThat(formats(cluster.node(2))).containsOnly(FIRST);
        run("finalized", () -> {
            upgrade(newer);
            killWhileFinalizing();
            operator.run("cluster finalize");
        });
        int newest = newestUnderstood(newer);
        assertThat(newest).isGreaterThan(FIRST);
        await("the newest format on every tablet")
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> formats(newer).equals(Set.of(newest)));
        assertThat(things.described()).isEqualTo(stored);
        things.assertRemembered();
        assertATopicReachesAnOldQueue();
        assertThat(cluster.awaitConverged()).isEmpty();

        assertTheFirstReleaseRefusesTheNewFormat(cluster.node(3));
        try (SluiceClient client = cluster.client();
                Cluster restored = operator.restore(backups.toString(), ClusterPlan.ofOne());
                SluiceClient copy = restored.client()) {
            assertThat(copy.queues().listQueues(""))
                    .as("a backup of format 1")
                    .hasSize(client.queues().listQueues("").size() - 1);
        }
    }

    private void run(String queue, Runnable step) throws Exception {
        new FaultRun(cluster, queue, WorkloadPlan.prompt(11)).run(load -> step.run());
    }

    private void assertNoNewKinds(NodeProcess newer) {
        var channel = cluster.endpoint(newer).channel();
        assertThatThrownBy(() -> TopicServiceGrpc.newBlockingStub(channel)
                        .createTopic(
                                CreateTopicRequest.newBuilder().setName("early").build()))
                .hasMessageContaining("not yet understood by every node");
        assertThatThrownBy(() -> StreamServiceGrpc.newBlockingStub(channel)
                        .createStream(CreateStreamRequest.newBuilder()
                                .setStreamName("early")
                                .build()))
                .hasMessageContaining("not yet understood by every node");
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
        node.stop();
        node.install(Optional.empty());
        node.start();
        cluster.awaitLed();
    }

    private Set<Integer> formats(NodeProcess asked) {
        return cluster
                .endpoint(asked)
                .admin()
                .listTablets(ListTabletsRequest.getDefaultInstance())
                .getTabletsList()
                .stream()
                .map(TabletStatus::getFormat)
                .collect(Collectors.toSet());
    }

    private int newestUnderstood(NodeProcess asked) {
        List<NodeStatus> nodes = cluster.endpoint(asked)
                .admin()
                .listNodes(ListNodesRequest.getDefaultInstance())
                .getNodesList();
        return nodes.stream().mapToInt(NodeStatus::getFormat).min().orElseThrow();
    }

    /** It would go on by its own rules; instead it ends, and leaves its data whole for the later release. */
    private void assertTheFirstReleaseRefusesTheNewFormat(NodeProcess node) throws IOException {
        node.stop();
        long printed = Files.size(node.log());
        node.install(Optional.of(Release.FORMAT_1.node()));
        node.start();
        await("the end of the first release on rows of a later format")
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> !node.isAlive());
        // Whether the rows on disk have the format already, or the log will raise it.
        assertThat(Files.readString(node.log()).substring((int) printed))
                .containsAnyOf("which is not known here", "a command of a later format");

        node.install(Optional.empty());
        node.start();
        cluster.awaitLed();
        assertThat(cluster.awaitConverged()).isEmpty();
    }

    private void killWhileFinalizing() {
        NodeProcess leader = cluster.catalogLeader();
        var finalizing = CompletableFuture.runAsync(() -> operator.attempt("cluster finalize"));
        await("the first raised format")
                .atMost(Cluster.HEALTHY_WITHIN)
                .pollInterval(Duration.ofMillis(1))
                .ignoreExceptions()
                .until(() -> !formats(leader).equals(Set.of(FIRST)));
        leader.kill();
        operator.awaitSettled();
        finalizing.join();
    }
}
