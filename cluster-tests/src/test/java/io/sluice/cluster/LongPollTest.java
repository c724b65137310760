package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.Message;
import io.sluice.api.v1.ReceiveMessageResponse;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.Metrics;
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
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A long poll at any node is woken by a send through any other. */
@Tag("cluster")
final class LongPollTest {

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    @Test
    void aSendThroughAnyNodeWakesAPollAtAnyOther() throws Exception {
        Cluster cluster = CLUSTER.get();
        String url = cluster.createQueue("long-poll", Map.of());
        awaitWaitingPolls(cluster, 0);

        for (Endpoint poller : cluster.endpoints()) {
            for (Endpoint sender : cluster.endpoints()) {
                CompletableFuture<ReceiveMessageResponse> poll =
                        CompletableFuture.supplyAsync(() -> poller.queues(Duration.ofSeconds(35))
                                .receiveMessage(Requests.receive(url, 20).build()));
                awaitWaitingPolls(cluster, 1);
                long sent = System.nanoTime();
                String id = Requests.send(sender, url, "wake up");

                List<Message> woken = poll.get(40, TimeUnit.SECONDS).getMessagesList();
                Duration took = Duration.ofNanos(System.nanoTime() - sent);

                // A poll that was not woken would come back empty after its twenty seconds.
                assertThat(woken).extracting(Message::getMessageId).containsExactly(id);
                System.out.println(poller + " woken by " + sender + " in " + took.toMillis() + " ms");
                Requests.delete(sender, url, woken.get(0).getReceiptHandle());
            }
        }
    }

    @Test
    void aNodeThatStopsAnswersThePollsThatWait() throws Exception {
        Cluster cluster = CLUSTER.get();
        String url = cluster.createQueue("long-poll-stop", Map.of());
        awaitWaitingPolls(cluster, 0);
        NodeProcess node = cluster.otherThan(cluster.leaderOf(url));
        Endpoint endpoint = cluster.endpoint(node);
        CompletableFuture<ReceiveMessageResponse> grpc =
                CompletableFuture.supplyAsync(() -> endpoint.queues(Duration.ofSeconds(35))
                        .receiveMessage(Requests.receive(url, 20).build()));
        CompletableFuture<HttpResponse<String>> http1 = poll(cluster, node, url, HttpClient.Version.HTTP_1_1);
        CompletableFuture<HttpResponse<String>> http2 = poll(cluster, node, url, HttpClient.Version.HTTP_2);
        awaitWaitingPolls(cluster, 3);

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

    private static void awaitWaitingPolls(Cluster cluster, int count) {
        Awaitility.await(count + " waiting polls")
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> Math.round(Metrics.of(cluster).sum("sluice_polls_waiting")) == count);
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

    @Test
    void aPollOfAnEmptyQueueWaitsItsTimeAndBringsNothing() {
        Cluster cluster = CLUSTER.get();
        String url = cluster.createQueue("long-poll-empty", Map.of());
        for (Endpoint poller : cluster.endpoints()) {
            long start = System.nanoTime();

            List<Message> nothing = Requests.receiveNow(poller, url);

            assertThat(nothing).isEmpty();
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(1900));
        }
    }
}
