package io.sluice.cluster.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.AccessCredentials;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.clients.AccessKeys;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A cluster of 0.4.0 with access keys, but without TLS or a sealing file, takes the steps of the upgrade notes under
 * load. Its operator makes two mistakes, and takes a node back once.
 */
@Tag("operations")
@Timeout(900)
final class UpgradeWithKeysTest {
    private static final Path DIRECTORY = Path.of("target", "clusters", "upgrade-with-keys");
    private static final int QUEUES = 6;

    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicBoolean stopping = new AtomicBoolean();
    private final List<CompletableFuture<Void>> senders = new ArrayList<>();

    @Test
    void itsNodesGetToMutualTlsAndNoCallFails() throws Exception {
        Path release = Release.VERSION_0_4.node();
        ClusterPlan plan = ClusterPlan.ofThree()
                .withKeys(AccessKeys.rootKey())
                .with(NodeProcess.SEALING_FILE, "")
                .running(release);
        try (Cluster cluster = Cluster.start(plan, DIRECTORY)) {
            AccessCredentials key = AccessKeys.create(cluster, "111111111111", List.of("sqs:*"));
            try (SluiceClient client = AccessKeys.client(cluster, key)) {
                for (int queue = 0; queue < QUEUES; queue++) {
                    String url = client.queues().createQueue("orders-" + queue);
                    senders.add(CompletableFuture.runAsync(() -> send(client, url), Thread::startVirtualThread));
                }
                try {
                    upgrade(cluster, release);
                } finally {
                    stopping.set(true);
                }
                senders.forEach(CompletableFuture::join);
                System.out.println(sent + " messages were sent through the upgrade");
                assertThat(IntStream.range(0, QUEUES)
                                .mapToObj(queue -> client.queues().attributes("orders-" + queue, List.of("All")))
                                .mapToInt(shown ->
                                        Integer.parseInt(shown.getOrDefault("ApproximateNumberOfMessages", "")))
                                .sum())
                        .isEqualTo(sent.get());
            }
            assertThat(cluster.awaitConverged()).isEmpty();
        }
        Directories.delete(DIRECTORY);
    }

    private void upgrade(Cluster cluster, Path release) throws Exception {
        Stranger stranger = new Stranger();
        NodeProcess first = cluster.node(1);
        assertThat(stranger.answersAt(first.peerPort())).isNotEmpty();

        assertRefused(first, "", "name it in access.sealingFile");
        restart(cluster, first, Optional.empty());
        Path another = Files.writeString(cluster.directory().resolve("another.key"), "another secret ".repeat(3));
        assertRefused(cluster.node(2), another.toString(), "has another secret than this one");
        restart(cluster, cluster.node(2), Optional.empty());
        restart(cluster, cluster.node(3), Optional.empty());
        awaitClosed(cluster, stranger);

        restart(cluster, first, Optional.of(release));
        restart(cluster, first, Optional.empty());
        new Operator(cluster).run("cluster finalize");
        for (NodeProcess node : cluster.nodes()) {
            await().atMost(Cluster.HEALTHY_WITHIN)
                    .until(() -> Files.readString(node.log()).contains("always ask for a certificate"));
        }

        first.kill();
        awaitProgress();
        await("the others miss the node")
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> cluster.nodeStatuses().stream().anyMatch(status -> !status.getReachable()));
        assertThat(stranger.answersAt(cluster.node(2).peerPort())).isEmpty();
        restart(cluster, first, Optional.empty());
        awaitClosed(cluster, stranger);
    }

    private void send(SluiceClient client, String url) {
        while (!stopping.get()) {
            client.queues().send(url, OutgoingMessage.of("order"));
            sent.incrementAndGet();
        }
    }

    private static void assertRefused(NodeProcess node, String sealingFile, String reason) throws IOException {
        node.stop();
        node.install(Optional.empty());
        node.set(NodeProcess.SEALING_FILE, sealingFile);
        node.start();
        await().atMost(Cluster.HEALTHY_WITHIN).until(() -> !node.isAlive());
        assertThat(Files.readAllLines(node.log())).anyMatch(line -> line.matches("sluice-node: .*" + reason + ".*"));
    }

    private void restart(Cluster cluster, NodeProcess node, Optional<Path> jar) {
        node.stop();
        node.install(jar);
        node.set(NodeProcess.SEALING_FILE, NodeProcess.SEALING_KEY.toString());
        node.start();
        cluster.awaitLed();
        awaitProgress();
    }

    private void awaitProgress() {
        int before = sent.get();
        await("further sends")
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> sent.get() > before + 500 || senders.stream().anyMatch(CompletableFuture::isDone));
        senders.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
    }

    private static void awaitClosed(Cluster cluster, Stranger stranger) {
        for (NodeProcess node : cluster.nodes()) {
            await().atMost(Cluster.HEALTHY_WITHIN)
                    .untilAsserted(() ->
                            assertThat(stranger.answersAt(node.peerPort())).isEmpty());
        }
    }
}
