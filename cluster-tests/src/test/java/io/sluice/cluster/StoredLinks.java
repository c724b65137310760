package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.PipeClient;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.TestHandler;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Links that were paused halfway, which format 15 brought. Each has a message that its target has stored and its source
 * still holds, and one that came later. The cluster is its own remote.
 */
record StoredLinks(Cluster cluster, SluiceClient client) {
    private static final String PIPE = "link";
    private static final String COPIED = "stored at both ends";
    private static final String WAITING = "not yet copied";
    private static final List<Link> LINKS = List.of(
            new Link("pushed", false),
            new Link("pushed.fifo", false),
            new Link("pulled", true),
            new Link("pulled.fifo", true));

    private record Link(String name, boolean pulls) {
        String source() {
            return "halfway-source-" + name;
        }

        String target() {
            return "halfway-target-" + name;
        }

        PipeClient.Source owner() {
            return PipeClient.Source.ofQueue(pulls ? target() : source());
        }

        boolean isFifo() {
            return name.endsWith(".fifo");
        }
    }

    /** Gives nodes that have not started the remote {@code self} at this URL, and credentials that are no secret. */
    static void configure(Cluster cluster, String url) throws IOException {
        Path credentials = Files.writeString(
                cluster.directory().resolve("remote.credentials"),
                "[self]\naws_access_key_id = link\naws_secret_access_key = secret\n");
        cluster.nodes().forEach(node -> {
            node.set("SLUICE_REMOTES", "[{name: self, region: us-east-1, profile: self, endpoint: '" + url + "'}]");
            node.set("AWS_SHARED_CREDENTIALS_FILE", credentials.toString());
            node.set("AWS_EC2_METADATA_DISABLED", "true");
        });
    }

    /** The remote while links are stored. It loses the responses to sends, and the requests to delete. */
    static TestHandler startLossyRelay(Cluster cluster) throws IOException {
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        TestHandler.Response lost = new TestHandler.Response(504, "");
        return TestHandler.started(request -> {
            String operation = request.headers().getFirst("X-Amz-Target");
            if (operation.endsWith("DeleteMessageBatch")) {
                return lost;
            }
            HttpRequest passed = HttpRequest.newBuilder(URI.create(cluster.httpAddress(cluster.node(1))))
                    .header("Content-Type", request.headers().getFirst("Content-Type"))
                    .header("X-Amz-Target", operation)
                    .POST(HttpRequest.BodyPublishers.ofString(request.body()))
                    .build();
            HttpResponse<String> response =
                    http.sendAsync(passed, HttpResponse.BodyHandlers.ofString()).join();
            return operation.endsWith("SendMessageBatch")
                    ? lost
                    : new TestHandler.Response(response.statusCode(), response.body());
        });
    }

    void store() {
        for (Link link : LINKS) {
            Map<String, String> attributes = link.isFifo()
                    ? Map.of("Extensions", "true", "FifoQueue", "true", "ContentBasedDeduplication", "true")
                    : Map.of("Extensions", "true");
            cluster.createQueue(link.source(), attributes);
            cluster.createQueue(link.target(), attributes);
            send(link, COPIED);
            String remote = link.pulls() ? "--from self:" + link.source() : "--to self:" + link.target();
            new Operator(cluster)
                    .run("queue pipe create %s %s %s".formatted(link.owner().queue(), PIPE, remote));
            await().atMost(Cluster.HEALTHY_WITHIN)
                    .until(() -> Topics.depth(client, link.target()) == 1
                            && !described(link).lastError().isEmpty());
            client.pipes().setPaused(link.owner(), PIPE, true);
        }
        // This also waits for the leases to end, so that the tests need not.
        for (Link link : LINKS) {
            await().atMost(Cluster.HEALTHY_WITHIN).until(() -> visible(link.source()) == 1);
        }
        StoredDeliveries.awaitPauses();
        LINKS.forEach(link -> send(link, WAITING));
    }

    private void send(Link link, String body) {
        OutgoingMessage message = OutgoingMessage.of(body);
        client.queues().send(link.source(), link.isFifo() ? message.withGroup("one") : message);
    }

    private int visible(String queue) {
        String name = "ApproximateNumberOfMessages";
        return Integer.parseInt(client.queues().attributes(queue, List.of(name)).getOrDefault(name, ""));
    }

    SortedMap<String, Object> described() {
        SortedMap<String, Object> all = new TreeMap<>();
        for (Link link : LINKS) {
            PipeClient.Info info = described(link);
            all.put("link " + link.name(), info.definition().link().orElseThrow());
            all.put("link " + link.name() + " is paused", info.paused());
            all.put("messages of " + link.source(), visible(link.source()));
            all.put("messages of " + link.target(), visible(link.target()));
        }
        return all;
    }

    private PipeClient.Info described(Link link) {
        return client.pipes().list(link.owner()).get(0);
    }

    void resume() {
        LINKS.forEach(link -> client.pipes().setPaused(link.owner(), PIPE, false));
    }

    /** Each source becomes empty, and each target has both messages once. */
    void assertFinished() {
        for (Link link : LINKS) {
            await(link.source()).atMost(Cluster.HEALTHY_WITHIN).until(() -> Topics.depth(client, link.source()) == 0);
            assertThat(Topics.drain(client, link.target()))
                    .as(link.target())
                    .map(ReceivedMessage::body)
                    .containsExactly(COPIED, WAITING);
        }
    }
}
