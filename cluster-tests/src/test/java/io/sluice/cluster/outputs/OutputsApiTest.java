package io.sluice.cluster.outputs;

import static io.sluice.cluster.outputs.Outputs.entry;
import static io.sluice.cluster.outputs.Outputs.request;
import static io.sluice.cluster.outputs.Outputs.text;
import static io.sluice.cluster.outputs.Outputs.toQueue;
import static io.sluice.cluster.outputs.Outputs.toTopic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.DeleteAndSendBatchRequest;
import io.sluice.api.v1.DeleteAndSendBatchResponse;
import io.sluice.api.v1.DeleteAndSendRequest;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.Output;
import io.sluice.api.v1.PublishRequest;
import io.sluice.api.v1.PublishResponse;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.api.v1.TopicServiceGrpc;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.Refusal;
import io.sluice.cluster.harness.Requests;
import io.sluice.cluster.harness.Topics;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What callers see of DeleteAndSend and of the keys of publishes. */
@Tag("api")
final class OutputsApiTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private final Cluster cluster = CLUSTER.get();
    private final Endpoint node = cluster.endpoints().getFirst();

    @AutoClose
    private final SluiceClient client = cluster.client();

    @Test
    void outputsArriveOnceWithAllTheirContent() {
        String input = inputWith("once-in", "order");
        cluster.createQueue("once-out", Map.of("MessagePriorities", "true"));
        cluster.createQueue("once-subscriber", Map.of());
        String topic = client.topics().createTopic("once-topic");
        client.topics().subscribe(topic, "once-subscriber", Map.of());
        String stale = receiveOne(input).getReceiptHandle();
        Requests.hide(node, input, stale, 0);
        Output.Builder receipt = toQueue("once-out", "receipt")
                .putMessageAttributes("kind", text("paid"))
                .setPriority(9)
                .setMessageGroupId("customer")
                .setTraceHeader("Root=1-a-b");
        var request = request(
                        input,
                        receiveOne(input).getReceiptHandle(),
                        receipt,
                        toTopic("once-topic", "event").setSubject("Paid"))
                .toBuilder()
                .setRequestId("once")
                .build();

        for (Endpoint any : cluster.endpoints()) {
            var unused = any.queues().deleteAndSend(request);
        }
        Refusal late = refused(request(input, stale, receipt));

        assertThat(late.code()).isEqualTo("MessageNotInflight");
        assertThat(late.text()).contains("Nothing was sent");
        Message sent = receiveOne("once-out");
        assertThat(sent.getMessageAttributesOrThrow("kind").getStringValue()).isEqualTo("paid");
        assertThat(sent.getAttributesMap())
                .containsEntry("sluice.priority", "9")
                .containsEntry("MessageGroupId", "customer")
                .containsEntry("AWSTraceHeader", "Root=1-a-b");
        assertThat(receiveOne("once-subscriber").getBody()).contains("event", "Paid");
        assertThat(Requests.counters(node, input)).containsExactly(0L, 0L, 0L);
        assertThat(Requests.counters(node, "once-out")).containsExactly(0L, 1L, 0L);
    }

    @Test
    void aRefusedOutputNamesItsCauseAndChangesNothing() {
        String input = inputWith("bad-in", "order");
        cluster.createQueue("bad-good", Map.of());
        cluster.createQueue(
                "bad-small",
                Map.of("MaximumMessageSize", "1024", "MessageRetentionPeriod", "60", "Extensions", "true"));
        cluster.createQueue("bad-out.fifo", Map.of("FifoQueue", "true"));
        Requests.send(node, cluster.createQueue("bad-full", Map.of("MaximumMessages", "1")), "first");
        client.topics().createTopic("bad-topic");
        String receipt = receiveOne(input).getReceiptHandle();

        causes().forEach((output, cause) -> assertThat(
                        refused(request(input, receipt, toQueue("bad-good", "fine"), output))
                                .text())
                .startsWith("Output 2")
                .contains(cause));
        Output.Builder[] eleven =
                Stream.generate(() -> toQueue("bad-good", "x")).limit(11).toArray(Output.Builder[]::new);
        assertThat(refused(request(input, receipt, eleven)).text()).contains("at most 10 outputs");
        Output.Builder half = toQueue("bad-good", "x".repeat(1 << 19));
        assertThat(refused(request(input, receipt, half, half, toQueue("bad-good", "x")))
                        .text())
                .contains("1048577 bytes");
        assertThat(refused(request(input, "forged", half)).code()).isEqualTo("ReceiptHandleIsInvalid");
        assertThat(Requests.counters(node, input)).containsExactly(0L, 1L, 0L);
        assertThat(Requests.counters(node, "bad-good")).containsExactly(0L, 0L, 0L);

        // What was known of the target a moment ago refuses nothing.
        client.queues().purge("bad-full");
        var unused =
                node.queues().deleteAndSend(request(input, receipt, half, toQueue("bad-full", "x".repeat(1 << 19))));
        assertThat(receiveOne("bad-full").getBody()).hasSize(1 << 19);
    }

    private static Map<Output.Builder, String> causes() {
        return Map.ofEntries(
                Map.entry(Output.newBuilder().setMessageBody("x"), "needs a queue or a topic"),
                Map.entry(toQueue("bad-missing", "x"), "does not exist"),
                Map.entry(toTopic("bad-missing", "x"), "does not exist"),
                Map.entry(toQueue("bad-full", "x"), "MaximumMessages of 1"),
                Map.entry(toQueue("bad-good", ""), "MessageBody"),
                Map.entry(toQueue("bad-good", "\0"), "characters"),
                Map.entry(toQueue("bad-good", "x").setPriority(9), "MessagePriorities"),
                Map.entry(toQueue("bad-good", "x").setSubject("s"), "subject"),
                Map.entry(
                        toQueue("bad-good", "x").putMessageAttributes("sluice.priority", text("9")), "Extensions=true"),
                Map.entry(toQueue("bad-small", "x".repeat(1025)), "1024"),
                Map.entry(toQueue("bad-small", "x").setTimeToLiveSeconds(61), "MessageRetentionPeriod"),
                Map.entry(toQueue("bad-small", "x").setDelaySeconds(901), "cannot be scheduled"),
                Map.entry(
                        toQueue("bad-small", "x").putMessageAttributes("sluice.idempotencyKey", text("k")),
                        "needs none"),
                Map.entry(toQueue("bad-out.fifo", "x"), "MessageGroupId"),
                Map.entry(toQueue("bad-out.fifo", "x").setMessageGroupId("g"), "MessageDeduplicationId"),
                Map.entry(toTopic("bad-topic", "x".repeat(262_145)), "too long"),
                Map.entry(toTopic("bad-topic", "x").setDelaySeconds(1), "delay"));
    }

    @Test
    void aRetriedBatchGetsItsFirstResultsThoughItsTargetsHaveChanged() {
        String input = inputWith("batch-in", "a", "b");
        cluster.createQueue("batch-first", Map.of());
        var request = DeleteAndSendBatchRequest.newBuilder().setQueueUrl(input).setRequestId("batch");
        for (Message message : Requests.receiveNow(node, input)) {
            request.addEntries(
                    entry(message, toQueue(message.getBody().equals("a") ? "batch-first" : "batch-later", "x")));
        }

        DeleteAndSendBatchResponse first = node.queues().deleteAndSendBatch(request.build());
        client.queues().deleteQueue("batch-first");
        cluster.createQueue("batch-later", Map.of());

        assertThat(first.getSuccessfulList()).containsExactly("a");
        assertThat(first.getFailedList())
                .singleElement()
                .matches(failed -> failed.getId().equals("b") && failed.getSenderFault());
        assertThat(node.queues().deleteAndSendBatch(request.build())).isEqualTo(first);
        assertThat(Requests.counters(node, input)).containsExactly(0L, 1L, 0L);
    }

    /** As much as a request may have of everything must still fit one command. */
    @Test
    void theLargestBatchIsTaken() {
        String input = cluster.createQueue("largest-in", Map.of());
        String topic = client.topics().createTopic("t".repeat(251) + ".fifo", Map.of("FifoTopic", "true"), Map.of());
        var request = DeleteAndSendBatchRequest.newBuilder().setQueueUrl(input);
        for (int i = 0; i < 10; i++) {
            Requests.sendTen(node, input, "order");
            for (Message message : Requests.receiveNow(node, input)) {
                String id = "%0128d".formatted(request.getEntriesCount());
                Output.Builder output = toTopic(topic, "x".repeat((1 << 20) / 100))
                        .setMessageGroupId(id)
                        .setMessageDeduplicationId(id)
                        .setTraceHeader("r".repeat(500))
                        .setSubject("s".repeat(100));
                request.addEntries(entry(message, output).toBuilder().setId("e" + request.getEntriesCount()));
            }
        }

        assertThat(node.queues().deleteAndSendBatch(request.build()).getSuccessfulList())
                .hasSize(100);
    }

    @Test
    void aPublishWithAKeyIsStoredOnce() {
        String topic = client.topics().createTopic("keyed-topic", Map.of("IdempotencyWindow", "600"), Map.of());
        client.topics()
                .subscribe(
                        topic,
                        cluster.createQueue("keyed-subscriber", Map.of()).replaceAll(".*/", ""),
                        Map.of("RawMessageDelivery", "true"));
        PublishRequest.Builder order =
                PublishRequest.newBuilder().setTopicArn(topic).setMessage("order");

        PublishResponse first = publish(order.clone().setIdempotencyKey("order-17"));
        PublishResponse again = publish(order.clone()
                .putMessageAttributes("sluice.idempotencyKey", text("order-17"))
                .putMessageAttributes("traceparent", text("00-a-b-01")));

        assertThat(again).isEqualTo(first.toBuilder().setReplayed(true).build()).isNotEqualTo(first);
        assertThat(Refusal.of(() -> publish(
                                order.clone().setIdempotencyKey("order-17").setSubject("other")))
                        .code())
                .isEqualTo("IdempotentParameterMismatch");
        assertThat(Topics.bodies(client, topic, "keyed-subscriber")).containsExactly("order");
    }

    @Test
    void anAttributeThatWouldHaveNoEffectIsRefused() {
        String queue = cluster.createQueue("no-effect", Map.of());
        String topic = client.topics().createTopic("no-effect");
        var send = SendMessageRequest.newBuilder().setQueueUrl(queue).setMessageBody("x");

        assertThat(Refusal.of(() -> node.queues()
                                .sendMessage(send.clone()
                                        .putMessageAttributes("sluice.idempotencyKey", text("k"))
                                        .build()))
                        .text())
                .contains("sluice.idempotencyKey", "Extensions=true");
        assertThat(Refusal.of(() -> publish(PublishRequest.newBuilder()
                                .setTopicArn(topic)
                                .setMessage("x")
                                .putMessageAttributes("sluice.priority", text("9"))))
                        .text())
                .contains("sluice.priority", "no effect");
        assertThat(node.queues()
                        .sendMessage(send.putMessageAttributes("sluice.other", text("k"))
                                .build())
                        .getMessageId())
                .isNotEmpty();
    }

    private PublishResponse publish(PublishRequest.Builder request) {
        return TopicServiceGrpc.newBlockingStub(node.channel())
                .withDeadlineAfter(Cluster.HEALTHY_WITHIN)
                .publish(request.build());
    }

    private Refusal refused(DeleteAndSendRequest request) {
        return Refusal.of(() -> node.queues().deleteAndSend(request));
    }

    private String inputWith(String name, String... bodies) {
        String url = cluster.createQueue(name, Map.of());
        Stream.of(bodies).forEach(body -> Requests.send(node, url, body));
        return url;
    }

    private Message receiveOne(String queue) {
        return await().atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> Requests.receiveNow(node, queue), messages -> !messages.isEmpty())
                .getFirst();
    }
}
