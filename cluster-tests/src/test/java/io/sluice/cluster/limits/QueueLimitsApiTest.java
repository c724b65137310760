package io.sluice.cluster.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.PipeClient;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.TopicMessage;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.JsonApi;
import io.sluice.cluster.harness.Refusal;
import io.sluice.cluster.harness.Requests;
import io.sluice.cluster.harness.Topics;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What users see of sizes and limits, and how topics and pipes wait for a full queue. */
@Tag("api")
final class QueueLimitsApiTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private static final Map<String, String> RAW = Map.of("RawMessageDelivery", "true");

    private final Cluster cluster = CLUSTER.get();
    private final JsonApi api = new JsonApi(cluster);

    @AutoClose
    private final SluiceClient client = cluster.client();

    @Test
    void aFullQueueRefusesSendsAndIsListedAsLargeAndInNeedOfAttention() throws Exception {
        String url = cluster.createQueue("limit-bytes", Map.of("MaximumBytes", "900000"));
        Endpoint endpoint = cluster.endpoints().get(0);
        Requests.sendTen(endpoint, url, "x".repeat(100_000));

        Refusal refusal = Refusal.of(() -> Requests.send(endpoint, url, "one more"));

        assertThat(refusal.code()).isEqualTo("OverLimit");
        assertThat(refusal.text()).contains("limit-bytes", "MaximumBytes of 900000");
        long bytes = Long.parseLong(Requests.attributes(endpoint, url).get("ApproximateNumberOfBytes"));
        assertThat(bytes).isBetween(1_000_000L, 1_002_000L);
        await().atMost(Cluster.HEALTHY_WITHIN).untilAsserted(() -> {
            assertThat(api.call("Overview/ListResources", "{kind: 'queue', order: 'attention', limit: 500}")
                            .path("resources"))
                    .anyMatch(one -> one.path("name").asText().equals("limit-bytes")
                            && one.path("full").asBoolean());
            assertThat(api.call("Account/ListLargestResources", "{limit: 500}").path("resources"))
                    .anyMatch(one -> one.path("name").asText().equals("limit-bytes")
                            && one.path("bytes").asLong() == bytes
                            && one.path("ageMillis").asLong() > 0);
        });
        assertThat(Topics.drain(client, url)).hasSize(10);
        assertThat(Requests.send(endpoint, url, "there is room")).isNotEmpty();
    }

    @Test
    void aTopicWaitsForAFullQueueAndGoesOnForTheOthers() throws Exception {
        String topic = client.topics().createTopic("limit-topic");
        String limited = client.queues().createQueue("limit-subscriber", Map.of("MaximumMessages", "1"), Map.of());
        String other = client.queues().createQueue("limit-other");
        String subscription = client.topics().subscribe(topic, "limit-subscriber", RAW);
        client.topics().subscribe(topic, "limit-other", RAW);
        client.queues().send(limited, OutgoingMessage.of("first"));

        client.topics().publish(topic, TopicMessage.of("second"));

        await().atMost(Cluster.HEALTHY_WITHIN).until(() -> Topics.depth(client, other) == 1);
        assertThat(Topics.awaitAttempts(client, subscription, 1).toString())
                .contains("the queue limit-subscriber is full");
        assertThat(api.call("Topic/GetTopicAttributes", "{topicArn: 'limit-topic'}")
                        .path("storedBytes")
                        .asLong())
                .isPositive();
        assertThat(takeOne(limited)).isEqualTo("first");
        assertThat(takeOne(limited)).isEqualTo("second");

        client.queues().send(limited, OutgoingMessage.of("third"));
        client.topics().publish(topic, TopicMessage.of("fourth"));
        client.topics().unsubscribe(subscription);
        assertThat(Topics.bodies(client, topic, limited))
                .as("the end of a subscription frees its topic")
                .containsExactlyInAnyOrder("third", "fourth");
    }

    @Test
    void aPipeWaitsForAFullQueueAndSaysSo() throws Exception {
        String queue = client.queues().createQueue("limit-piped", Map.of("MaximumMessages", "1"), Map.of());
        client.queues().send(queue, OutgoingMessage.of("first"));
        client.streams().createStream("limit-stream", 1);
        client.streams().put("limit-stream", OutgoingRecord.of("key", "second"));

        client.pipes()
                .create(
                        PipeClient.Source.ofStream("limit-stream"),
                        PipeClient.Definition.toQueue("p", "limit-piped"),
                        StartPosition.oldest());

        await().atMost(Cluster.HEALTHY_WITHIN)
                .untilAsserted(() -> assertThat(api.call("ConsumerGroup/ListPipes", "{streamName: 'limit-stream'}")
                                .toString())
                        .contains("limit-piped is full"));
        assertThat(api.call("Stream/DescribeStreamSummary", "{streamName: 'limit-stream', withStoredBytes: true}")
                        .path("storedBytes")
                        .asLong())
                .isPositive();
        assertThat(takeOne(queue)).isEqualTo("first");
        assertThat(takeOne(queue)).isEqualTo("second");
        client.streams().deleteStream("limit-stream");
    }

    private String takeOne(String queue) {
        ReceivedMessage message = client.queues()
                .receive(queue, ReceiveOptions.upTo(1).withWait(Duration.ofSeconds(20)))
                .get(0);
        client.queues().delete(queue, message.receipt());
        return message.body();
    }
}
