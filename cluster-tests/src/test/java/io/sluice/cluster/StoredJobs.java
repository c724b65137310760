package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.api.v1.BrowseMessagesRequest;
import io.sluice.client.HttpHandler;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.PipeClient;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.EachInTurn;
import io.sluice.cluster.harness.JsonApi;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.TestHandler;
import io.sluice.cluster.harness.Worker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A handler with what formats 13 and 15 brought: it has a filter and a replaced key, and was paused because two nodes
 * ended at the same step. Its queue has a message that it has hidden, one that it has refused, a bucket's event, one
 * that the filter drops, and a delayed one whose lifetime has not begun.
 */
record StoredJobs(Cluster cluster, SluiceClient client) {
    private static final String QUEUE = "halfway-filtered";
    private static final PipeClient.Source SOURCE = PipeClient.Source.ofQueue(QUEUE);
    private static final String PIPE = "filtered";
    private static final String FILTER = "[{\"job\":[{\"exists\":true}]},{\"Records\":{\"eventSource\":[\"aws:s3\"]}}]";
    private static final String SECRET = "whsec_" + "A".repeat(32);
    private static final String HIDDEN = "{\"job\":\"hidden\"}";
    private static final String REFUSED = "{\"job\":\"refused\"}";
    private static final String DELAYED = "{\"job\":\"delayed\"}";
    private static final String OBJECT = "halfway.jpg";
    private static final int HIDDEN_SECONDS = 6 * 3_600;

    /** Of the file in which a node notes its running steps. */
    private static final int STEP_SLOTS = 64;

    void store() throws IOException {
        cluster.createQueue(QUEUE, Map.of());
        try (TestHandler handler = TestHandler.started(this::hideOrRefuse)) {
            client.pipes().create(SOURCE, definition(handler));
            client.pipes().update(SOURCE, definition(handler).withSigningSecret(SECRET));
            for (String body : List.of(HIDDEN, REFUSED)) {
                client.queues().send(QUEUE, OutgoingMessage.of(body));
                await().atMost(Cluster.HEALTHY_WITHIN)
                        .until(() -> handler.items().stream()
                                .anyMatch(item -> item.text().equals(body)));
            }
            client.pipes().setPaused(SOURCE, PIPE, true);
            StoredDeliveries.awaitPauses();
        }
        postBucketEvent();
        client.queues().send(QUEUE, OutgoingMessage.of("{\"other\":1}"));
        client.queues()
                .send(
                        QUEUE,
                        OutgoingMessage.of(DELAYED)
                                .withDelay(Duration.ofMinutes(15))
                                .withTimeToLive(Duration.ofSeconds(1)));
        endTwoNodesAtOneStep();
        await().atMost(Cluster.HEALTHY_WITHIN).untilAsserted(() -> assertVisible(3));
    }

    private static PipeClient.Definition definition(TestHandler handler) {
        HttpHandler lambda = HttpHandler.at(handler.url()).withFormat("lambda").withBatchSize(1);
        return PipeClient.Definition.toHandler(PIPE, lambda).withFilterPolicy(FILTER);
    }

    private TestHandler.Response hideOrRefuse(TestHandler.Request request) {
        if (request.items().get(0).text().equals(REFUSED)) {
            return new TestHandler.Response(503, "");
        }
        String receipt = message(request).path("receiptHandle").asText();
        new Worker(new EachInTurn(cluster), QUEUE, "handler").hide(receipt, HIDDEN_SECONDS, "", "");
        return new TestHandler.Response(500, "");
    }

    private static JsonNode message(TestHandler.Request request) {
        try {
            return JsonApi.JSON.readTree(request.body()).at("/Records/0");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void postBucketEvent() {
        String event = """
                {"Records": [{"eventName": "s3:ObjectCreated:Put", "eventTime": "2030-01-31T09:00:00.000Z",
                  "s3": {"bucket": {"name": "photos"}, "object": {"key": "%s"}}}]}
                """.formatted(OBJECT);
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(cluster.httpAddress(cluster.node(1)) + "/bucket-events/queue/" + QUEUE))
                .POST(HttpRequest.BodyPublishers.ofString(event))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient()
                .sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    /**
     * No kill hits a step twice, so this writes the file that such a kill leaves. No call tells the queue's number, so
     * each slot names another.
     */
    private void endTwoNodesAtOneStep() throws IOException {
        ByteBuffer slots = ByteBuffer.allocate(STEP_SLOTS * 2 * Long.BYTES);
        for (int queue = 1; queue <= STEP_SLOTS; queue++) {
            slots.putInt(queue).putInt(PIPE.hashCode()).putLong(1);
        }
        for (NodeProcess node : cluster.nodes().subList(0, 2)) {
            node.stop();
            Files.write(node.dataDirectory().resolve("pipe-steps"), slots.array());
            new Operator(cluster).awaitSettled();
        }
        await().atMost(Cluster.HEALTHY_WITHIN).until(() -> pipe().lastError().contains("two nodes have ended"));
    }

    private PipeClient.Info pipe() {
        return client.pipes().list(SOURCE).get(0);
    }

    /** Besides the hidden and the delayed message. */
    private void assertVisible(int messages) {
        assertThat(client.queues().attributes(QUEUE, List.of("All")))
                .containsEntry("ApproximateNumberOfMessages", Integer.toString(messages))
                .containsEntry("ApproximateNumberOfMessagesNotVisible", "1")
                .containsEntry("ApproximateNumberOfMessagesDelayed", "1");
    }

    SortedMap<String, Object> described() {
        BrowseMessagesRequest browse =
                BrowseMessagesRequest.newBuilder().setQueueUrl(QUEUE).build();
        SortedMap<String, Object> all = new TreeMap<>();
        all.put("filtered handler", pipe());
        all.put(
                QUEUE + " messages",
                new EachInTurn(cluster)
                        .ask(queues -> queues.browseMessages(browse))
                        .getMessagesList());
        return all;
    }

    /** The caller closes the handler that it returns. */
    TestHandler resume() throws IOException {
        TestHandler handler = TestHandler.started(request -> TestHandler.Response.OK);
        new Operator(cluster).run("queue pipe set %s %s --url %s".formatted(QUEUE, PIPE, handler.url()));
        client.pipes().setPaused(SOURCE, PIPE, false);
        return handler;
    }

    /** The handler gets the refused message and the event once, each as a first attempt. */
    void assertFinished(TestHandler handler) {
        await().atMost(Cluster.HEALTHY_WITHIN).untilAsserted(() -> assertVisible(0));
        assertThat(handler.items())
                .map(TestHandler.Item::text)
                .satisfiesExactlyInAnyOrder(
                        body -> assertThat(body).isEqualTo(REFUSED),
                        body -> assertThat(body).contains("aws:s3", OBJECT));
        assertThat(handler.requests())
                .map(request -> message(request)
                        .at("/attributes/ApproximateReceiveCount")
                        .asText())
                .containsOnly("1");
        assertThat(client.pipes().signingSecret(SOURCE, PIPE)).contains(SECRET);
    }
}
