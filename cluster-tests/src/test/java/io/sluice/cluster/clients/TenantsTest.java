package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.sluice.api.v1.AccountQuota;
import io.sluice.api.v1.DeleteAndSendBatchRequest;
import io.sluice.api.v1.DiscardMessagesRequest;
import io.sluice.api.v1.ListSubscriptionsRequest;
import io.sluice.api.v1.MessageSelection;
import io.sluice.api.v1.PutResourcePolicyRequest;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.SubscriptionSummary;
import io.sluice.api.v1.TopicServiceGrpc;
import io.sluice.client.AccessCredentials;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.StreamConsumerOptions;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.SharedCluster;
import io.sluice.cluster.harness.Topics;
import io.sluice.cluster.outputs.Outputs;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What one account sees of another, and what the operator sees of both. */
@Tag("ci")
final class TenantsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared(SharedCluster.WITH_KEYS);

    private static final String FIRST = "313131313131";
    private static final String SECOND = "414141414141";

    private final Cluster cluster = CLUSTER.get();
    private final AccessCredentials key = AccessKeys.create(cluster, FIRST, List.of("*"));

    @AutoClose
    private final Endpoint plain = new Endpoint("n1", cluster.node(1).grpcPort());

    @AutoClose
    private final SluiceClient first = AccessKeys.client(cluster, key);

    @AutoClose
    private final SluiceClient second = AccessKeys.client(cluster, AccessKeys.create(cluster, SECOND, List.of("*")));

    @Test
    void aSubscriberListsAndEndsOnlyItsOwnSubscriptionToAnothersTopic() {
        String topic = second.topics()
                .createTopic("offered", Map.of("Policy", policy("Allow", "sns:Subscribe", "*")), Map.of());
        String others = second.topics().subscribe(topic, "inbox", Map.of());
        String own = first.topics().subscribe(topic, "inbox", Map.of());

        assertThat(listed()).containsExactly(own);
        assertThatThrownBy(() -> first.topics().unsubscribe(others)).hasMessageContaining("not authorized");
        first.topics().unsubscribe(own);
        assertThat(listed()).isEmpty();

        second.topics().unsubscribe(first.topics().subscribe(topic, "inbox", Map.of()));
        assertThat(listed()).isEmpty();
    }

    @Test
    void aDenialOfReadingStopsAConsumerGroup() {
        first.streams().createStream("closed", 1);
        String arn = "arn:aws:kinesis:us-east-1:" + FIRST + ":stream/closed";
        var unused = StreamServiceGrpc.newBlockingStub(channel())
                .putResourcePolicy(PutResourcePolicyRequest.newBuilder()
                        .setResourceArn(arn)
                        .setPolicy(policy("Deny", "kinesis:GetRecords", arn))
                        .build());

        assertThatThrownBy(first.consumerGroups()
                        .consume(StreamConsumerOptions.of("closed", "g"), lease -> record -> {})::await)
                .hasMessageContaining("explicit deny");
        awaitAudit("refused", "ConsumeStream", key.keyId(), arn);
    }

    @Test
    void metricsNeedAKeyAndKeepEqualNamesApart() throws Exception {
        for (SluiceClient client : List.of(first, second)) {
            client.queues().send(client.queues().createQueue("twin"), OutgoingMessage.of("order"));
        }

        assertThat(scrape(cluster.node(1), key).statusCode()).isEqualTo(403);
        assertThat(scrape(cluster.node(1), new AccessCredentials("root", "wrong"))
                        .statusCode())
                .isEqualTo(403);
        Awaitility.await().atMost(Cluster.HEALTHY_WITHIN).untilAsserted(() -> {
            List<String> lines = new ArrayList<>();
            for (NodeProcess node : cluster.nodes()) {
                scrape(node, AccessKeys.ROOT)
                        .body()
                        .lines()
                        .filter(line -> line.contains("\"twin\""))
                        .forEach(lines::add);
            }
            assertThat(String.join("\n", lines)).contains("account=\"" + FIRST, "account=\"" + SECOND);
        });
    }

    @Test
    void theAuditLogHasChangesAndRefusalsButNoDataAndNoSecret() throws IOException {
        String foreign = second.queues().createQueue("audited");
        first.queues().createQueue("audited");
        first.queues().send("audited", OutgoingMessage.of("a private body"));
        assertThatThrownBy(() -> first.queues().send(foreign, OutgoingMessage.of("a private body")))
                .hasMessageContaining("not authorized");
        assertThatThrownBy(() -> first.queues().createQueue("x\"\nforged")).isInstanceOf(SluiceException.class);
        try (SluiceClient guesser = AccessKeys.client(cluster, new AccessCredentials(key.keyId(), "a-guess"))) {
            assertThatThrownBy(() -> guesser.queues().createQueue("x")).isInstanceOf(SluiceException.class);
        }

        awaitAudit("sluice:CreateAccessKey", "key=\"root\"", FIRST);
        awaitAudit("sqs:CreateQueue", key.keyId(), "queue_name=audited", "127.0.0.1", "OK");
        awaitAudit("refused", "sqs:SendMessage", key.keyId(), foreign);
        awaitAudit("refused", key.keyId(), "UNAUTHENTICATED");
        awaitAudit("x\\\"\\nforged");
        assertThat(logs()).doesNotContain("a private body", key.secret(), "a-guess", "\nforged");
    }

    @Test
    void anOutputNeedsThePermissionOfItsTarget() {
        String input = first.queues().createQueue("steps");
        String open = second.queues()
                .createQueue("steps-open", Map.of("Policy", policy("Allow", "sqs:SendMessage", "*")), Map.of());
        String closed = second.queues().createQueue("steps-closed");
        String topic = first.topics()
                .createTopic("steps-denied", Map.of("Policy", policy("Deny", "sns:Publish", "*")), Map.of());
        first.queues().send(input, OutgoingMessage.of("order"));
        String receipt = first.queues()
                .receive(input, new ReceiveOptions(1, Duration.ZERO, null, List.of(), List.of()))
                .getFirst()
                .receipt();
        var method = QueueServiceGrpc.getDeleteAndSendMethod();

        for (var output : List.of(Outputs.toQueue(closed, "x"), Outputs.toTopic(topic, "x"))) {
            assertThatThrownBy(() -> first.services().call(method, Outputs.request(input, receipt, output)))
                    .hasMessageContaining("not authorized");
        }
        assertThatThrownBy(() ->
                        second.services().call(method, Outputs.request(input, receipt, Outputs.toQueue(open, "x"))))
                .hasMessageContaining("sqs:deletemessage");
        first.services().call(method, Outputs.request(input, receipt, Outputs.toQueue(open, "x")));

        awaitAudit("refused", "sqs:SendMessage", key.keyId(), closed);
        Awaitility.await().atMost(Cluster.HEALTHY_WITHIN).until(() -> Topics.depth(second, open) == 1);
        assertThat(Topics.depth(second, closed)).isZero();
    }

    @Test
    void deletingByExpressionNeedsAPermissionOfItsOwn() {
        String queue = first.queues().createQueue("chosen");
        var request = DiscardMessagesRequest.newBuilder()
                .setQueueUrl(queue)
                .setSelection(MessageSelection.newBuilder().setExpression("true"))
                .build();
        var method = QueueServiceGrpc.getDiscardMessagesMethod();
        List<String> ofAWorker = List.of("sqs:ReceiveMessage", "sqs:DeleteMessage*", "sqs:MoveMessages");
        try (SluiceClient worker = AccessKeys.client(cluster, AccessKeys.create(cluster, FIRST, ofAWorker))) {
            assertThatThrownBy(() -> worker.services().call(method, request))
                    .hasMessageContaining("sqs:discardmessages");
        }
        first.queues().setAttributes(queue, Map.of("Policy", policy("Allow", "sqs:*", "*")));
        assertThatThrownBy(() -> second.services().call(method, request)).hasMessageContaining("sqs:discardmessages");

        first.services().call(method, request);

        awaitAudit("sqs:DiscardMessages", key.keyId(), queue, "OK");
    }

    private List<String> listed() {
        return TopicServiceGrpc.newBlockingStub(channel())
                .listSubscriptions(ListSubscriptionsRequest.getDefaultInstance())
                .getSubscriptionsList()
                .stream()
                .map(SubscriptionSummary::getSubscriptionArn)
                .toList();
    }

    private Channel channel() {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), bearer(key));
        return ClientInterceptors.intercept(plain.channel(), MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private HttpResponse<String> scrape(NodeProcess node, AccessCredentials credentials)
            throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.httpPort() + "/metrics"))
                                .header("Authorization", bearer(credentials))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    private static String bearer(AccessCredentials credentials) {
        return "Bearer " + credentials.keyId() + ":" + credentials.secret();
    }

    private void awaitAudit(String... parts) {
        Awaitility.await(String.join(" ", parts))
                .until(() -> logs().lines()
                        .anyMatch(line ->
                                line.contains(" audit - ") && Stream.of(parts).allMatch(line::contains)));
    }

    private String logs() throws IOException {
        StringBuilder all = new StringBuilder();
        for (NodeProcess node : cluster.nodes()) {
            all.append(Files.readString(node.log()));
        }
        return all.toString();
    }

    private static String policy(String effect, String action, String resource) {
        return """
                {"Version":"2012-10-17","Statement":[{"Effect":"%s","Principal":"*","Action":"%s","Resource":"%s"}]}
                """.formatted(effect, action, resource);
    }

    @Test
    void anOutputForAnAccountOverItsQuotaFailsAlone() {
        String owner = "515151515151";
        try (SluiceClient root = AccessKeys.client(cluster, AccessKeys.ROOT);
                SluiceClient over = AccessKeys.client(cluster, AccessKeys.create(cluster, owner, List.of("*")))) {
            String full = over.queues()
                    .createQueue("over-quota", Map.of("Policy", policy("Allow", "sqs:SendMessage", "*")), Map.of());
            over.queues().send(full, OutgoingMessage.of("x".repeat(2_000)));
            root.accounts()
                    .setQuota(owner, AccountQuota.newBuilder().setBytes(1_000).build());
            Awaitility.await()
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .untilAsserted(() -> assertThatThrownBy(() -> over.queues().send(full, OutgoingMessage.of("x")))
                            .hasMessageContaining("quota"));
            String input = first.queues().createQueue("quota-steps");
            var batch = DeleteAndSendBatchRequest.newBuilder().setQueueUrl(input);
            for (String target : List.of(full, first.queues().createQueue("quota-own"))) {
                first.queues().send(input, OutgoingMessage.of("order"));
                String receipt = first.queues()
                        .receive(input, new ReceiveOptions(1, Duration.ZERO, null, List.of(), List.of()))
                        .getFirst()
                        .receipt();
                batch.addEntriesBuilder()
                        .setId(target.equals(full) ? "foreign" : "own")
                        .setReceiptHandle(receipt)
                        .addOutputs(Outputs.toQueue(target, "x"));
            }

            var response = first.services().call(QueueServiceGrpc.getDeleteAndSendBatchMethod(), batch.build());

            assertThat(response.getFailedList()).singleElement().asString().contains("foreign", "reached its quota");
            root.accounts().setQuota(owner, AccountQuota.getDefaultInstance());
            over.queues().deleteQueue(full);
        }
    }
}
