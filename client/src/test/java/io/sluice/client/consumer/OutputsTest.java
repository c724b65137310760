package io.sluice.client.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.ConsumeRelease;
import io.sluice.api.v1.DeleteAndSendEntry;
import io.sluice.client.MessageAttribute;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.Output;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.TopicMessage;
import io.sluice.client.fake.FakeCluster;
import io.sluice.client.fake.FakeNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A handler's outputs and rejections. */
@Timeout(60)
final class OutputsTest {
    private static final ConsumerSettings ONE = ConsumerSettings.of(1).withDrain(Duration.ZERO);
    private static final ReceivedMessage ANY =
            new ReceivedMessage("m", "m", "r", "b", "", Map.of(), Map.of(), "", 0, null);

    private final List<String> handled = new CopyOnWriteArrayList<>();
    private FakeCluster cluster;
    private SluiceClient client;

    @BeforeEach
    void start() throws IOException {
        cluster = FakeCluster.start(1);
        client = SluiceClient.builder(cluster.addresses()).build();
        client.queues().createQueue("in.fifo", Map.of("FifoQueue", "true"), Map.of());
        client.queues().createQueue("out");
    }

    @AfterEach
    void stop() {
        client.close();
        cluster.close();
    }

    @Test
    void outputsGoWithTheDeleteAndKeepTheirFields() {
        fill("a");
        MessageAttribute text = MessageAttribute.text("v");

        try (QueueConsumer consumer = consume(ONE, message -> {
            Delivery step = Delivery.current();
            step.send(
                    "out",
                    OutgoingMessage.of("q")
                            .withDelay(Duration.ofSeconds(3))
                            .withPriority(7)
                            .withAttribute("k", text));
            step.publish(
                    "paid", TopicMessage.of("t").withSubject("s").withGroup("g").withDeduplicationId("d"));
        })) {
            await().until(() -> consumer.stats().acknowledged() == 1);
        }

        assertThat(cluster.outputs().sent())
                .satisfiesExactly(
                        sent -> assertThat(sent.toString())
                                .contains("queue_url: \"out\"", "delay_seconds: 3", "priority: 7", "key: \"k\""),
                        sent -> assertThat(sent.toString())
                                .contains(
                                        "topic_arn: \"paid\"", "subject: \"s\"", "group_id: \"g\"", "tion_id: \"d\""));
        assertThat(cluster.size("in.fifo")).isZero();
    }

    @Test
    void aFailedHandlerSendsNothingAndLeavesItsDelayToTheQueue() {
        ConsumeRelease release = releaseAfter(ONE, new IllegalStateException("no"));

        assertThat(release.getDefaultDelay()).isTrue();
        assertThat(release.getReject()).isFalse();
        assertThat(cluster.outputs().requests()).isEmpty();
    }

    @Test
    void aRetryDelayOfTheUserIsNoDefault() {
        ConsumerSettings settings = ONE.withRetryDelay(Duration.ofSeconds(5), Duration.ofSeconds(5));

        assertThat(releaseAfter(settings.withName("n"), new IllegalStateException("no"))
                        .getDefaultDelay())
                .isFalse();
    }

    @Test
    void aRejectionCarriesItsReason() {
        ConsumeRelease release = releaseAfter(ONE, new Reject("no such\ncustomer"));

        assertThat(release.getReject()).isTrue();
        assertThat(release.getReason()).isEqualTo("no such customer");
        assertThat(cluster.outputs().requests()).isEmpty();
    }

    @Test
    void aRefusalFailsTheHandlerAndReturnsItsMessageGroup() {
        fill("a", "b");

        try (QueueConsumer consumer = consume(ConsumerSettings.of(2), forwardTo("missing"))) {
            await().until(() -> consumer.stats().released() == 2);
            assertThat(consumer.stats().failedHandlings()).isOne();
        }

        assertThat(handled).containsExactly("a");
        assertThat(cluster.reasons()).contains("No queue missing");
        assertThat(cluster.size("in.fifo")).isEqualTo(2);
    }

    @Test
    void throttledOutputsKeepTheirLeaseAndTheirMessageGroupWaits() {
        fill("a", "b");
        cluster.outputs().throttle(true);

        try (QueueConsumer consumer =
                consume(ConsumerSettings.of(2).withVisibility(Duration.ofSeconds(3)), forwardTo("out"))) {
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> cluster.outputs().requests().size() > 6);
            assertThat(handled).containsExactly("a");
            cluster.outputs().throttle(false);
            await().until(() -> consumer.stats().acknowledged() == 2);
            assertThat(consumer.stats().failedHandlings() + consumer.stats().leasesLost())
                    .isZero();
        }

        assertThat(handled).containsExactly("a", "b");
        assertThat(sentBodies()).containsExactly("a", "b");
    }

    @Test
    void waitingOutputsStopTheConsumerAtItsLimit() {
        client.queues().createQueue("many");
        client.queues().sendBatch("many", Collections.nCopies(50, OutgoingMessage.of("m")));
        cluster.outputs().throttle(true);

        try (QueueConsumer unused =
                QueueConsumer.start(client.queues(), "many", ONE.withPrefetch(2), forwardTo("out"))) {
            await().until(() ->
                    cluster.outputs().requests().stream().mapToInt(List::size).sum() > 16);
            assertThat(handled).hasSize(4);
            cluster.outputs().throttle(false);
            await().until(() -> cluster.size("out") == 50);
        }
    }

    @Test
    void outputsAreSentAgainOnTheNextStream() throws IOException {
        fill("a");
        cluster.outputs().throttle(true);

        try (QueueConsumer consumer = consume(ONE, forwardTo("out"))) {
            await().until(() -> !cluster.outputs().requests().isEmpty());
            cluster.node(1).kill();
            cluster.outputs().throttle(false);
            cluster.node(1).restart();
            await().atMost(Duration.ofSeconds(30)).until(() -> consumer.stats().acknowledged() == 1);
        }

        assertThat(handled).containsExactly("a");
        assertThat(sentBodies()).containsExactly("a");
    }

    @Test
    void aMessageThatIsGoneHasNotFailedAndIsNotReleased() {
        fill("a");

        try (QueueConsumer consumer = consume(ONE, message -> {
            client.queues().delete("in.fifo", message.receipt());
            forwardTo("out").handle(message);
        })) {
            await().until(() -> consumer.stats().leasesLost() == 1);
            assertThat(consumer.stats().failedHandlings()).isZero();
        }

        assertThat(cluster.releases()).isEmpty();
        assertThat(sentBodies()).isEmpty();
    }

    @Test
    void theLastCallOfAClosedConsumerCarriesTheOutputs() {
        fill("a");
        cluster.outputs().throttle(true);

        try (QueueConsumer unused = consume(ONE, forwardTo("out"))) {
            await().until(() -> !cluster.outputs().requests().isEmpty());
        }

        assertThat(cluster.node(1).seen())
                .extracting(FakeNode.Seen::method)
                .last()
                .isEqualTo("DeleteAndSendBatch");
        assertThat(cluster.outputs().requests().getLast())
                .extracting(DeleteAndSendEntry::getOutputsCount)
                .containsExactly(1);
        assertThat(cluster.size("in.fifo")).isOne();
    }

    @Test
    void anOlderNodeStopsTheConsumerAndKeepsTheMessage() {
        fill("a");
        cluster.outputs().forget();

        try (QueueConsumer consumer = consume(ONE, forwardTo("out"))) {
            assertThatThrownBy(consumer.stopped()::join).hasMessageContaining("too old for outputs");
        }

        assertThat(cluster.size("in.fifo")).isOne();
    }

    @Test
    void aMessageHasTenOutputsOfOneMebibyte() throws Exception {
        assertThat(Delivery.outputsOf(sending(10, 1), ANY)).hasSize(10);
        assertThat(Delivery.outputsOf(sending(2, 1 << 19), ANY)).hasSize(2);
        assertThatThrownBy(() -> Delivery.outputsOf(sending(11, 1), ANY)).hasMessageContaining("at most 10 outputs");
        assertThatThrownBy(() -> Delivery.outputsOf(sending(1, (1 << 20) + 1), ANY))
                .hasMessageContaining("1 MiB");
    }

    @Test
    void aRequestHasAHundredOutputsOfOneMebibyte() throws Exception {
        assertThat(fitting(Delivery.outputsOf(sending(10, 1), ANY))).isEqualTo(10);
        assertThat(fitting(Delivery.outputsOf(sending(1, 1 << 18), ANY))).isEqualTo(4);
        assertThat(fitting(List.of(new Output.ToTopic("t", TopicMessage.of("x".repeat(1 << 20)), "trace"))))
                .isOne();
    }

    @Test
    void anOutputThatWouldBeLostIsAnError() throws Exception {
        List<Delivery> kept = new CopyOnWriteArrayList<>();
        Delivery.outputsOf(message -> kept.add(Delivery.current()), ANY);

        assertThatThrownBy(() -> kept.getFirst().send("out", OutgoingMessage.of("m")))
                .hasMessageContaining("has ended");
        assertThatThrownBy(Delivery::current).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> Output.of("t", TopicMessage.of("m").withKey("k")))
                .hasMessageContaining("key");
        assertThatThrownBy(() -> Output.of("q", OutgoingMessage.of("m").withDelay(Duration.ofMillis(1))))
                .hasMessageContaining("whole seconds");
    }

    private static long fitting(List<Output> outputs) {
        OutputBatch batch = new OutputBatch();
        return IntStream.range(0, 200)
                .takeWhile(i -> batch.add("r" + i, new PendingOutputs(outputs, 0)))
                .count();
    }

    private static MessageHandler sending(int count, int bytes) {
        return message -> Collections.nCopies(count, OutgoingMessage.of("x".repeat(bytes)))
                .forEach(output -> Delivery.current().send("out", output));
    }

    private ConsumeRelease releaseAfter(ConsumerSettings settings, RuntimeException thrown) {
        fill("a");
        try (QueueConsumer consumer = consume(settings, message -> {
            forwardTo("out").handle(message);
            throw thrown;
        })) {
            await().until(() -> consumer.stats().released() == 1);
        }
        return cluster.releases().getFirst();
    }

    private MessageHandler forwardTo(String queue) {
        return message -> {
            handled.add(message.body());
            Delivery.current().send(queue, OutgoingMessage.of(message.body()));
        };
    }

    private QueueConsumer consume(ConsumerSettings settings, MessageHandler handler) {
        return QueueConsumer.start(client.queues(), "in.fifo", settings, handler);
    }

    private void fill(String... bodies) {
        for (String body : bodies) {
            client.queues()
                    .send("in.fifo", OutgoingMessage.of(body).withGroup("g").withDeduplicationId(body));
        }
    }

    private List<String> sentBodies() {
        return cluster.outputs().sent().stream()
                .map(output -> output.getMessageBody())
                .toList();
    }
}
