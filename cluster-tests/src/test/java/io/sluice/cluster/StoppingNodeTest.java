package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.ReceiveMessageResponse;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClustersInTurn;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Requests;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An orderly stop leaves no caller without an answer. */
@Tag("faults")
@Order(ClustersInTurn.KILLS_NODES)
final class StoppingNodeTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    @Test
    void aNodeThatStopsAnswersThePollsThatWait() throws Exception {
        Cluster cluster = CLUSTER.get();
        String url = cluster.createQueue("long-poll-stop", Map.of());
        LongPollTest.awaitWaitingPolls(cluster, 0);
        NodeProcess node = cluster.otherThan(cluster.leaderOf(url));
        Endpoint endpoint = cluster.endpoint(node);
        CompletableFuture<ReceiveMessageResponse> grpc =
                CompletableFuture.supplyAsync(() -> endpoint.queues(Duration.ofSeconds(35))
                        .receiveMessage(Requests.receive(url, 20).build()));
        CompletableFuture<HttpResponse<String>> http1 = poll(cluster, node, url, HttpClient.Version.HTTP_1_1);
        CompletableFuture<HttpResponse<String>> http2 = poll(cluster, node, url, HttpClient.Version.HTTP_2);
        LongPollTest.awaitWaitingPolls(cluster, 3);

        boolean orderly = node.stop();

        try {
            assertThat(orderly).isTrue();
            assertThat(grpc.get(30, TimeUnit.SECONDS).getMessagesList()).isEmpty();
            assertThat(http1.get(30, TimeUnit.SECONDS).statusCode()).isEqualTo(200);
            assertThat(http2.get(30, TimeUnit.SECONDS).statusCode()).isEqualTo(200);
        } finally {
            node.start();
            cluster.awaitLed();
        }
    }

    @Test
    void aNodeThatStopsWhileCutOffFailsThemBecauseTheyMayHoldMessages() throws Exception {
        Cluster cluster = CLUSTER.get();
        String url = cluster.createQueue("long-poll-cut-off", Map.of());
        LongPollTest.awaitWaitingPolls(cluster, 0);
        NodeProcess node = cluster.otherThan(cluster.leaderOf(url));
        List<NodeProcess> others =
                cluster.nodes().stream().filter(other -> !other.equals(node)).toList();
        CompletableFuture<HttpResponse<String>> poll = poll(cluster, node, url, HttpClient.Version.HTTP_1_1);
        LongPollTest.awaitWaitingPolls(cluster, 1);

        others.forEach(NodeProcess::pause);
        try {
            var unused = node.stop();

            assertThat(poll.get(30, TimeUnit.SECONDS).statusCode()).isEqualTo(503);
        } finally {
            others.forEach(NodeProcess::resume);
            node.start();
            cluster.awaitLed();
        }
    }

    private static CompletableFuture<HttpResponse<String>> poll(
            Cluster cluster, NodeProcess node, String url, HttpClient.Version version) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(cluster.httpAddress(node)))
                .header("content-type", "application/x-amz-json-1.0")
                .header("x-amz-target", "AmazonSQS.ReceiveMessage")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"QueueUrl\":\"%s\",\"WaitTimeSeconds\":20}".formatted(url)))
                .build();
        return HttpClient.newBuilder()
                .version(version)
                .build()
                .sendAsync(request, HttpResponse.BodyHandlers.ofString());
    }
}
