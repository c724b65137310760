package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.api.v1.PublishBatchRequest;
import io.sluice.api.v1.TopicServiceGrpc;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.QueueClient;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.TopicMessage;
import io.sluice.client.VisibilityChange;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Topics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Batches of 100 entries, which only gRPC accepts. */
@Tag("api")
final class LargeBatchesTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private static final List<String> BODIES =
            IntStream.range(0, 100).mapToObj(number -> "m" + number).toList();

    @AutoClose
    private final SluiceClient client = CLUSTER.get().client();

    private final QueueClient queues = client.queues();

    @Test
    void aQueueSendsReturnsAndDeletesAHundredAtOnce() {
        String queue = queues.createQueue("hundreds");
        queues.sendBatch(queue, BODIES.stream().map(OutgoingMessage::of).toList())
                .requireSuccess();

        queues.changeVisibilityBatch(
                        queue,
                        receiveAll(queue).stream()
                                .map(receipt -> new VisibilityChange(receipt, Duration.ZERO))
                                .toList())
                .requireSuccess();
        queues.deleteBatch(queue, receiveAll(queue)).requireSuccess();

        assertThat(queues.attributes(
                                queue, List.of("ApproximateNumberOfMessages", "ApproximateNumberOfMessagesNotVisible"))
                        .values())
                .containsExactly("0", "0");
    }

    @Test
    void aFifoQueueKeepsTheOrderOfAHundredSentAndAHundredPublished() {
        String queue = "hundreds.fifo";
        queues.createQueue(queue, Map.of("FifoQueue", "true"), Map.of());
        String topic =
                client.topics().createTopic("hundreds.fifo", Map.of("ContentBasedDeduplication", "true"), Map.of());
        client.topics().subscribe(topic, queue, Map.of("RawMessageDelivery", "true"));

        queues.sendBatch(
                        queue,
                        BODIES.stream()
                                .map(body ->
                                        OutgoingMessage.of(body).withGroup("g").withDeduplicationId(body))
                                .toList())
                .requireSuccess();
        assertThat(Topics.drain(client, queue)).map(ReceivedMessage::body).isEqualTo(BODIES);

        client.topics()
                .publishBatch(
                        topic,
                        BODIES.stream()
                                .map(body -> TopicMessage.of(body).withGroup("g"))
                                .toList())
                .requireSuccess();
        assertThat(Topics.bodies(client, topic, queue)).isEqualTo(BODIES);
    }

    @Test
    void theLargestBatchOfPublishesMayHaveTheLongestTraceHeader() {
        String topic = client.topics().createTopic("traced-hundred", Map.of("MaximumMessageSize", "1048576"), Map.of());
        queues.createQueue("traced-hundred");
        client.topics().subscribe(topic, "traced-hundred", Map.of("RawMessageDelivery", "true"));
        PublishBatchRequest.Builder request =
                PublishBatchRequest.newBuilder().setTopicArn(topic).setTraceHeader("t".repeat(1024));
        String body = "x".repeat((1 << 20) / 100);
        BODIES.forEach(
                id -> request.addPublishBatchRequestEntriesBuilder().setId(id).setMessage(body));

        var response = TopicServiceGrpc.newBlockingStub(
                        CLUSTER.get().endpoints().get(0).channel())
                .publishBatch(request.build());

        assertThat(response.getSuccessfulCount()).isEqualTo(100);
        assertThat(Topics.bodies(client, topic, "traced-hundred")).hasSize(100).containsOnly(body);
    }

    @Test
    void oneMoreIsRefused() {
        String queue = queues.createQueue("too-many");
        String topic = client.topics().createTopic("too-many");
        List<ThrowingCallable> calls = List.of(
                () -> queues.sendBatch(queue, Collections.nCopies(101, OutgoingMessage.of("m"))),
                () -> queues.deleteBatch(queue, Collections.nCopies(101, "receipt")),
                () -> queues.changeVisibilityBatch(
                        queue, Collections.nCopies(101, new VisibilityChange("receipt", Duration.ZERO))),
                () -> client.topics().publishBatch(topic, Collections.nCopies(101, TopicMessage.of("m"))));

        calls.forEach(call -> assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        SluiceException.Rejected.class,
                        refusal -> assertThat(refusal.code()).endsWith("TooManyEntriesInBatchRequest")));
        assertThat(Topics.drain(client, queue)).isEmpty();
    }

    private List<String> receiveAll(String queue) {
        ReceiveOptions options = new ReceiveOptions(10, Duration.ZERO, null, List.of(), List.of());
        List<ReceivedMessage> received = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            received.addAll(queues.receive(queue, options));
        }
        assertThat(received).map(ReceivedMessage::body).containsExactlyInAnyOrderElementsOf(BODIES);
        return received.stream().map(ReceivedMessage::receipt).toList();
    }
}
