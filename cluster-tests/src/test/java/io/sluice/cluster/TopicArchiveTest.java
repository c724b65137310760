package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.client.ShardReader;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamRecord;
import io.sluice.client.TopicClient;
import io.sluice.client.TopicMessage;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Topics;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Archives, replays, streams as subscribers, and the reasons that a subscription gives. */
@Tag("api")
final class TopicArchiveTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private static final Map<String, String> RAW = Map.of("RawMessageDelivery", "true");

    private final SluiceClient client = CLUSTER.get().client();
    private final TopicClient topics = client.topics();

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void aStreamGetsTheArchiveAndThenLiveMessagesOnceAndInOrder() {
        String topic =
                topics.createTopic("ledger", Map.of("ArchivePolicy", "{\"MessageRetentionPeriod\":\"7\"}"), Map.of());
        client.streams().createStream("ledger", 3);
        List<TopicMessage> messages = IntStream.range(0, 1_500)
                .mapToObj(i -> TopicMessage.of(Integer.toString(i)).withGroup("g" + i % 7))
                .toList();
        for (int i = 0; i < messages.size(); i += 10) {
            if (i == 1_200) {
                topics.subscribe(
                        topic,
                        "kinesis",
                        "ledger",
                        Map.of(
                                "RawMessageDelivery",
                                "true",
                                "ReplayPolicy",
                                "{\"PointType\":\"Timestamp\",\"StartingPoint\":\"2020-01-01T00:00:00Z\"}"));
            }
            topics.publishBatch(topic, messages.subList(i, i + 10)).requireSuccess();
        }
        List<ShardReader> readers = client.streams().shards("ledger").stream()
                .map(shard -> client.streams().read("ledger", shard.id(), StartPosition.oldest()))
                .toList();
        List<StreamRecord> records = new ArrayList<>();
        Awaitility.await().atMost(Cluster.HEALTHY_WITHIN).until(() -> {
            readers.forEach(reader -> records.addAll(reader.poll(10_000)));
            return records.size() >= messages.size();
        });
        assertThat(records.stream()
                        .collect(Collectors.groupingBy(
                                StreamRecord::partitionKey,
                                Collectors.mapping(StreamRecord::text, Collectors.toList()))))
                .isEqualTo(messages.stream()
                        .collect(Collectors.groupingBy(
                                TopicMessage::groupId, Collectors.mapping(TopicMessage::body, Collectors.toList()))));
        assertThatThrownBy(() -> topics.deleteTopic(topic)).hasMessageContaining("ArchivePolicy");
        Awaitility.await("the end of the replay")
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> topics.subscriptions(topic).stream()
                        .map(one -> topics.subscriptionAttributes(one.arn()))
                        .allMatch(shown ->
                                shown.getOrDefault("ReplayStatus", "Completed").equals("Completed")));
        topics.setAttribute(topic, "ArchivePolicy", "{}");
        topics.deleteTopic(topic);
    }

    @Test
    void aSubscriptionSaysWhyNothingArrives() {
        String topic = topics.createTopic("unheard");
        String arn = topics.subscribe(topic, "unheard", RAW);
        topics.publish(topic, TopicMessage.of("hello"));
        Topics.awaitAttempts(client, arn, 1);
        assertThat(topics.subscriptionAttributes(arn).get("LastDeliveryError"))
                .endsWith("the queue unheard does not exist");
        assertThatThrownBy(() -> topics.replay(arn, Instant.EPOCH, Optional.empty()))
                .hasMessageContaining("no ArchivePolicy");
    }
}
