package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.client.MessageAttribute;
import io.sluice.client.PublishedMessage;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.SubscriptionInfo;
import io.sluice.client.TopicClient;
import io.sluice.client.TopicMessage;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Topics;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Topics through the Java client on three nodes. */
@Tag("api")
final class TopicsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private static final Map<String, String> RAW = Map.of("RawMessageDelivery", "true");

    @AutoClose
    private final SluiceClient client = CLUSTER.get().client();

    private final TopicClient topics = client.topics();

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aMessageMeetsTheFilterOfItsPublish() {
        String topic = topics.createTopic("colors");
        String subscription = subscribe(topic, "colors", RAW);
        List<String> wanted = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            topics.setSubscriptionAttribute(subscription, "FilterPolicy", "{\"n\":[" + i + "]}");
            String round = i + ":";
            topics.publishBatch(
                    topic,
                    IntStream.range(0, 10)
                            .mapToObj(n -> TopicMessage.of(round + n)
                                    .withAttribute("n", MessageAttribute.number("+" + n + ".0")))
                            .toList());
            wanted.add(round + i);
        }
        topics.unsubscribe(subscription);
        topics.publish(topic, TopicMessage.of("late").withAttribute("n", MessageAttribute.number("9")));

        List<ReceivedMessage> received = Topics.drain(client, topic, "colors");
        assertThat(received).map(ReceivedMessage::body).isEqualTo(wanted);
        assertThat(received.get(5).attributes()).containsEntry("n", MessageAttribute.number("5"));
        Awaitility.await().atMost(Cluster.HEALTHY_WITHIN).untilAsserted(() -> {
            Metrics metrics = Metrics.of(CLUSTER.get());
            assertThat(metrics.sum("sluice_topic_published", "topic=\"colors\""))
                    .isEqualTo(101);
            assertThat(metrics.sum("sluice_topic_deliveries_total", "outcome=\"filtered\""))
                    .isGreaterThanOrEqualTo(90);
        });
    }

    @ParameterizedTest
    @CsvSource({"1,SHA1withRSA", "2,SHA256withRSA"})
    @Execution(ExecutionMode.CONCURRENT)
    void anyNodesCertificateVerifiesAnEnvelope(String version, String algorithm) throws Exception {
        String name = "signed-" + version;
        subscribe(topics.createTopic(name, Map.of("SignatureVersion", version), Map.of()), name, Map.of());
        PublishedMessage published =
                topics.publish(name, TopicMessage.of("\"é\"\n\\").withSubject("hello"));
        JsonNode envelope =
                new ObjectMapper().readTree(Topics.bodies(client, name, name).get(0));
        assertThat(envelope.path("MessageId").asText()).isEqualTo(published.messageId());
        assertThat(envelope.path("Message").asText()).isEqualTo("\"é\"\n\\");
        String signed = Stream.of("Message", "MessageId", "Subject", "Timestamp", "TopicArn", "Type")
                .map(field -> field + "\n" + envelope.path(field).asText() + "\n")
                .collect(Collectors.joining());
        String path = URI.create(envelope.path("SigningCertURL").asText()).getPath();
        for (NodeProcess node : CLUSTER.get().nodes()) {
            var certificate = CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                            new ByteArrayInputStream(get(CLUSTER.get().httpAddress(node) + path)));
            certificate.verify(certificate.getPublicKey());
            Signature signature = Signature.getInstance(algorithm);
            signature.initVerify(certificate);
            signature.update(signed.getBytes(StandardCharsets.UTF_8));
            assertThat(signature.verify(Base64.getDecoder()
                            .decode(envelope.path("Signature").asText())))
                    .isTrue();
        }
        get(envelope.path("UnsubscribeURL").asText());
        assertThat(topics.subscriptions(name)).isEmpty();
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void whatAQueueCannotTakeIsADeadLetter() {
        String topic = topics.createTopic("redriven");
        client.queues().createQueue("redriven-dead");
        topics.subscribe(
                topic,
                "redriven",
                Map.of("RawMessageDelivery", "true", "RedrivePolicy", "{\"deadLetterTargetArn\":\"redriven-dead\"}"));
        topics.publish(topic, TopicMessage.of("before the queue"));
        Topics.awaitDelivered(client, topic);
        client.queues().createQueue("redriven");
        TopicMessage crowded = TopicMessage.of("eleven attributes");
        for (int i = 0; i < 11; i++) {
            crowded = crowded.withAttribute("a" + i, MessageAttribute.text("x"));
        }
        topics.publishBatch(topic, List.of(crowded, TopicMessage.of("taken")));
        assertThat(Topics.bodies(client, topic, "redriven")).containsExactly("taken");
        client.queues().deleteQueue("redriven");
        topics.publish(topic, TopicMessage.of("after the queue"));

        assertThat(Topics.bodies(client, topic, "redriven-dead"))
                .containsExactly("before the queue", "eleven attributes", "after the queue");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aFifoTopicPassesItsGroupsOnlyToFifoQueues() {
        String topic = topics.createTopic("steps.fifo", Map.of("ContentBasedDeduplication", "true"), Map.of());
        subscribe(topic, "topic-steps.fifo", RAW);
        subscribe(topic, "topic-steps", RAW);
        List<PublishedMessage> published = Stream.of("a", "b", "a")
                .map(body -> topics.publish(topic, TopicMessage.of(body).withGroup("g")))
                .toList();

        assertThat(published.get(2)).isEqualTo(published.get(0));
        assertThat(published.get(1).sequenceNumber())
                .hasSize(20)
                .isGreaterThan(published.get(0).sequenceNumber());
        assertThat(Topics.drain(client, topic, "topic-steps.fifo"))
                .map(message -> message.systemAttributes().get("MessageGroupId") + message.body())
                .containsExactly("ga", "gb");
        assertThat(Topics.drain(client, topic, "topic-steps"))
                .hasSize(2)
                .noneMatch(message -> message.systemAttributes().containsKey("MessageGroupId"));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theLargestMessagesArriveEvenIfTheTopicIsDeletedAtOnce() throws IOException {
        String topic = topics.createTopic("l".repeat(256), Map.of("MaximumMessageSize", "1048576"), Map.of());
        subscribe(topic, "largest", Map.of());
        String body = "\"".repeat(1 << 20);
        assertThatThrownBy(() -> topics.publish(topic, TopicMessage.of(body + "x")))
                .hasMessageContaining("too long");
        Stream.generate(() -> topics.publishAsync(topic, TopicMessage.of(body)))
                .limit(5)
                .toList()
                .forEach(CompletableFuture::join);
        topics.deleteTopic(topic);

        for (int i = 0; i < 5; i++) {
            String envelope = client.queues()
                    .receive("largest", ReceiveOptions.upTo(1).withWait(Duration.ofSeconds(20)))
                    .get(0)
                    .body();
            assertThat(new ObjectMapper().readTree(envelope).path("Message").asText())
                    .isEqualTo(body);
        }
        assertThat(topics.subscriptions(topics.createTopic("l".repeat(256)))).isEmpty();
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void listingsAndDeliveriesSpanPages() {
        String wide = topics.createTopic("paged-5");
        Set<String> all = new TreeSet<>();
        for (int i = 0; i < 105; i++) {
            all.add(subscribe(wide, "paged-" + i, RAW));
            all.add(topics.subscribe(topics.createTopic("paged-" + i), "paged-0", RAW));
        }
        topics.publish(wide, TopicMessage.of("to all"));
        Topics.awaitDelivered(client, wide);

        assertThat(topics.listTopics())
                .filteredOn(arn -> arn.contains(":paged-"))
                .hasSize(105)
                .isSorted();
        assertThat(topics.subscriptions(wide)).hasSize(105).doesNotHaveDuplicates();
        assertThat(topics.subscriptions())
                .map(SubscriptionInfo::arn)
                .doesNotHaveDuplicates()
                .containsAll(all);
        assertThat(IntStream.range(0, 105))
                .allSatisfy(i -> assertThat(client.queues().receive("paged-" + i, ReceiveOptions.upTo(10)))
                        .hasSize(1));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void badInputChangesNothing() {
        String topic = topics.createTopic("strict", Map.of(), Map.of("a", "1"));
        String subscription = subscribe(topic, "strict-topic", RAW);
        TopicMessage good = TopicMessage.of("good");
        Map<String, String> tags = IntStream.range(0, 50).boxed().collect(Collectors.toMap(i -> "k" + i, i -> ""));
        Map<String, ThrowingCallable> mistakes = Map.of(
                "Empty message",
                () -> topics.publishBatch(topic, List.of(good, TopicMessage.of(""))),
                "cannot carry",
                () -> topics.publish(topic, TopicMessage.of("\0")),
                "scale must be",
                () -> topics.publish(topic, good.withAttribute("n", MessageAttribute.number("1e999"))),
                "different tags",
                () -> topics.createTopic("strict", Map.of(), Map.of("a", "2")),
                "tag quota",
                () -> topics.tag(topic, tags),
                "AttributeName",
                () -> topics.setAttribute(topic, "ContentBasedDeduplication", "true"),
                "Policy Error",
                () -> topics.setAttribute(topic, "Policy", "{}"),
                "nested",
                () -> topics.setSubscriptionAttribute(subscription, "FilterPolicy", "{\"a\":{\"b\":[1]}}"),
                "FIFO SQS Queues",
                () -> topics.subscribe(topic, "any.fifo", RAW),
                "Invalid value [xxx",
                () -> topics.setAttribute(topic, "SignEnvelopes", "x".repeat(30_000)));
        mistakes.forEach((text, call) -> assertThatThrownBy(call)
                .isInstanceOf(SluiceException.Rejected.class)
                .hasMessageContaining(text));

        assertThat(topics.publishBatch(topic, List.of(good.withSubject("two\nlines"), good))
                        .failed())
                .containsOnlyKeys(0);
        assertThat(Topics.bodies(client, topic, "strict-topic")).containsExactly("good");
        assertThat(topics.tags(topic)).isEqualTo(Map.of("a", "1"));
    }

    private String subscribe(String topic, String queue, Map<String, String> attributes) {
        client.queues().createQueue(queue, queue.endsWith(".fifo") ? Map.of("FifoQueue", "true") : Map.of(), Map.of());
        return topics.subscribe(topic, queue, attributes);
    }

    private static byte[] get(String url) throws IOException {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return in.readAllBytes();
        }
    }
}
