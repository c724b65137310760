package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.sluice.api.v1.DeleteQueueRequest;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.PurgeQueueRequest;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Refusal;
import io.sluice.cluster.harness.Requests;
import io.sluice.cluster.harness.SmallDisk;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Messages fill the disks of all nodes; then the queues can be emptied, and sends succeed again by themselves. */
@Tag("faults")
final class AllDisksFullTest {
    private static final int DISK_MEGABYTES = 768;
    private static final String BODY = "x".repeat(100_000);
    private static final Duration SPACE_WITHIN = Duration.ofMinutes(2);
    private static final Path DIRECTORY = Path.of("target", "clusters", "AllDisksFullTest");

    @Test
    void aClusterThatMessagesFilledTwiceNeedsNoHand() throws Exception {
        try (SmallDisk disk = SmallDisk.mount(
                        DIRECTORY.resolveSibling("AllDisksFullTest-disk").toAbsolutePath(), DISK_MEGABYTES);
                Cluster cluster = Cluster.start(plan(disk.directory()), DIRECTORY)) {
            Endpoint endpoint = cluster.endpoints().get(0);

            String purged = cluster.createQueue("purged", Map.of());
            // The first refusal may not last: a nearly full node flushes and purges its log, which frees space.
            await().atMost(SPACE_WITHIN).untilAsserted(() -> {
                fill(endpoint, purged);
                assertTold(cluster);
            });
            receiveAndDelete(endpoint, purged);
            purge(endpoint, purged);
            awaitSend(endpoint, purged);

            // Each node learns of the space on its own, and the catalog may have another leader than the queue.
            await().atMost(SPACE_WITHIN).until(() -> Metrics.of(cluster).sum("sluice_disk_full") == 0);
            String deleted = cluster.createQueue("deleted", Map.of());
            fill(endpoint, deleted);
            receiveAndDelete(endpoint, deleted);
            delete(endpoint, deleted);
            awaitSend(endpoint, purged);

            assertThat(cluster.nodes()).allMatch(NodeProcess::isAlive);
            assertThat(cluster.awaitConverged()).isEmpty();
        }
    }

    private static ClusterPlan plan(Path disk) {
        return ClusterPlan.ofThree()
                // Of a small disk the log takes a small part.
                .with("SLUICE_RAFT_LOG_ENTRIES_KEPT", "20")
                .with("SLUICE_RAFT_SNAPSHOT_INTERVAL", "5s")
                .withData(1, disk.resolve("n1"))
                .withData(2, disk.resolve("n2"))
                .withData(3, disk.resolve("n3"));
    }

    /** Sends until that is refused, and by its name. */
    private static void fill(Endpoint endpoint, String url) {
        long megabytesMax = DISK_MEGABYTES;
        for (long sent = 0; sent < megabytesMax; sent++) {
            try {
                Requests.sendTen(endpoint, url, BODY);
            } catch (StatusRuntimeException refused) {
                Refusal refusal = Refusal.of(refused);
                assertThat(refusal.text()).contains("nearly full");
                assertThat(refusal.code()).isEqualTo("InsufficientStorage");
                assertThat(refusal.status()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
                System.out.println("refused after " + sent + " MB: " + refusal.text());
                return;
            }
        }
        throw new AssertionError("more was taken than the disk holds");
    }

    private static void assertTold(Cluster cluster) throws Exception {
        HttpResponse<String> ready = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(cluster.httpAddress(cluster.node(1)) + "/readyz"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        assertThat(ready.statusCode()).isEqualTo(200);
        assertThat(ready.body()).contains("sends are refused");
        assertThat(Metrics.of(cluster).sum("sluice_disk_full")).isPositive();
        assertThat(new Operator(cluster).run("status")).contains("takes no new data", "'sluice largest'");
        assertThat(new Operator(cluster).run("largest --limit 1")).containsPattern("queue +\\d+ +purged +[\\d.]+ MiB");
    }

    private static void receiveAndDelete(Endpoint endpoint, String url) {
        List<Message> received = Requests.receiveNow(endpoint, url);
        assertThat(received).isNotEmpty();
        received.forEach(message -> Requests.delete(endpoint, url, message.getReceiptHandle()));
    }

    private static void purge(Endpoint endpoint, String url) {
        var unused = endpoint.queues()
                .purgeQueue(PurgeQueueRequest.newBuilder().setQueueUrl(url).build());
    }

    private static void delete(Endpoint endpoint, String url) {
        var unused = endpoint.queues()
                .deleteQueue(DeleteQueueRequest.newBuilder().setQueueUrl(url).build());
    }

    private static void awaitSend(Endpoint endpoint, String url) {
        long began = System.nanoTime();
        await("space for a send")
                .atMost(SPACE_WITHIN)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsInstanceOf(StatusRuntimeException.class)
                .until(() -> !Requests.send(endpoint, url, "there is space").isEmpty());
        System.out.println(
                "space after " + Duration.ofNanos(System.nanoTime() - began).toSeconds() + " s");
    }
}
