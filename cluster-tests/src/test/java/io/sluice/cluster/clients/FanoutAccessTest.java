package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.DeleteStreamRequest;
import io.sluice.api.v1.PutRecordRequest;
import io.sluice.api.v1.PutResourcePolicyRequest;
import io.sluice.api.v1.RegisterStreamConsumerRequest;
import io.sluice.api.v1.StartingPosition;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.SubscribeToShardRequest;
import io.sluice.api.v1.SubscribeToShardResponse;
import io.sluice.client.AccessCredentials;
import io.sluice.client.HttpHandler;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.PipeClient;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.RecordId;
import io.sluice.client.ShardReader;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamConsumerOptions;
import io.sluice.client.TopicClient;
import io.sluice.client.TopicMessage;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.SharedCluster;
import io.sluice.cluster.harness.Topics;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Topics and streams on a cluster that requires access keys. */
@Tag("ci")
final class FanoutAccessTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared(SharedCluster.WITH_KEYS);

    private static final String OWN = "111111111111";
    private static final String OTHER = "222222222222";
    private static final Map<String, String> RAW = Map.of("RawMessageDelivery", "true");

    private final Cluster cluster = CLUSTER.get();

    @AutoClose
    private final Endpoint anonymous = new Endpoint("n1", cluster.node(1).grpcPort());

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void celeryBroadcastsToEveryWorker() {
        assertThat(AwsClients.python("celery_fanout.py")
                        .with(key(OWN, "sqs:*", "sns:*"))
                        .output("127.0.0.1:" + cluster.node(1).httpPort()))
                .contains("both workers ran 5 tasks");
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void leaseTablesBelongToTheirAccount() {
        String address = cluster.httpAddress(cluster.node(1));
        ForeignClient program = AwsClients.python("lease_tables.py");
        assertThatThrownBy(() -> program.with(key(OWN, "kinesis:*")).output(address, address))
                .hasMessageContaining("dynamodb:createtable");
        for (String account : List.of(OWN, OTHER)) {
            assertThat(program.with(key(account, "dynamodb:*")).output(address, address))
                    .contains("all held");
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void groupsAndPipesNeedTheRightToReadAndToSend() {
        try (SluiceClient own = client(OWN, "*");
                SluiceClient reader = client(OWN, "kinesis:*");
                SluiceClient sender = client(OWN, "sqs:*", "kinesis:CreatePipe")) {
            own.streams().createStream("grouped", 1);
            own.queues().createQueue("grouped");
            var pipe = PipeClient.Definition.toQueue("p", "grouped");
            var options = StreamConsumerOptions.of("grouped", "g").withDeadLetters("grouped", 1);

            assertThatThrownBy(() ->
                            reader.pipes().create(PipeClient.Source.ofStream("grouped"), pipe, StartPosition.oldest()))
                    .hasMessageContaining("sqs:sendmessage");
            assertThatThrownBy(() ->
                            sender.pipes().create(PipeClient.Source.ofStream("grouped"), pipe, StartPosition.oldest()))
                    .hasMessageContaining("kinesis:getrecords");
            assertThatThrownBy(reader.consumerGroups().consume(options, lease -> record -> {})::await)
                    .hasMessageContaining("sqs:sendmessage");
            assertThatThrownBy(sender.consumerGroups().consume(options, lease -> record -> {})::await)
                    .hasMessageContaining("kinesis:consumestream");
            assertThat(own.consumerGroups().list("grouped")).isEmpty();
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aHandlerNeedsItsOwnPermissionAndTheRightToConsume() {
        try (SluiceClient queuesOnly = client(OWN, "sqs:*");
                SluiceClient noDeletes = client(OWN, "sluice:CreateHandler", "sqs:CreatePipe", "sqs:ReceiveMessage");
                SluiceClient allowed = client(OWN, "sluice:CreateHandler", "sqs:*")) {
            queuesOnly.queues().createQueue("handled");
            var queue = PipeClient.Source.ofQueue("handled");
            var pipe = PipeClient.Definition.toHandler("p", HttpHandler.at("http://127.0.0.1:1/"));

            assertThatThrownBy(() -> queuesOnly.pipes().create(queue, pipe))
                    .hasMessageContaining("sluice:createhandler");
            assertThatThrownBy(() -> noDeletes.pipes().create(queue, pipe)).hasMessageContaining("sqs:deletemessage");
            allowed.pipes().create(queue, pipe);

            assertThatThrownBy(() -> queuesOnly.pipes().update(queue, pipe))
                    .hasMessageContaining("sluice:createhandler");
            assertThatThrownBy(() -> queuesOnly.pipes().signingSecret(queue, "p"))
                    .hasMessageContaining("sluice:createhandler");
            queuesOnly.pipes().delete(queue, "p");
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theRootKeyIsToldWhichKeyToCreate() {
        try (SluiceClient root = AccessKeys.client(cluster, AccessKeys.ROOT)) {
            assertThatThrownBy(() -> root.queues().createQueue("first")).hasMessageEndingWith("sluice key create NAME");
            assertThatThrownBy(() -> root.topics().createTopic("first"))
                    .hasMessageEndingWith("sluice key create NAME --allow 'sns:*'");
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void signedCallsReachAllThreeServices() throws Exception {
        AwsClients.python("fanout_client.py")
                .with(key(OWN, "sqs:*", "sns:*", "kinesis:*"))
                .runOverHttp("signed", cluster, ForeignClient.Events.NONE);
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void theQueuesPolicyDecidesAndRefusedMessagesAreDeadLetters() {
        try (SluiceClient own = client(OWN, "*");
                SluiceClient other = client(OTHER, "*")) {
            String topic = own.topics().createTopic("guarded");
            own.queues().createQueue("refused");
            other.queues().createQueue("foreign");
            own.topics()
                    .subscribe(
                            topic,
                            "arn:aws:sqs:us-east-1:" + OTHER + ":foreign",
                            Map.of(
                                    "RawMessageDelivery",
                                    "true",
                                    "RedrivePolicy",
                                    "{\"deadLetterTargetArn\":\"refused\"}"));

            own.topics().publish(topic, TopicMessage.of("no policy"));
            assertThat(Topics.bodies(own, topic, "refused")).containsExactly("no policy");

            other.queues().setAttributes("foreign", allowing(topic + "-other"));
            own.topics().publish(topic, TopicMessage.of("another source"));
            assertThat(Topics.bodies(own, topic, "refused")).containsExactly("another source");

            other.queues().setAttributes("foreign", allowing(topic));
            own.topics().publish(topic, TopicMessage.of("allowed"));
            assertThat(Topics.bodies(own, topic, "refused")).isEmpty();
            assertThat(other.queues().receive("foreign", ReceiveOptions.upTo(10)))
                    .map(ReceivedMessage::body)
                    .containsExactly("allowed");
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void scopesAndTopicPoliciesLimitCallers() {
        try (SluiceClient own = client(OWN, "*");
                SluiceClient other = client(OTHER, "*");
                SluiceClient writer = client(OWN, "sns:Publish", "kinesis:PutRecords", "kinesis:GetShardIterator")) {
            String policy = "{\"Statement\":{\"Effect\":\"Allow\",\"Principal\":{\"AWS\":\"" + OTHER
                    + "\"},\"Action\":\"SNS:Publish\"}}";
            String open = own.topics().createTopic("open", Map.of("Policy", policy), Map.of());
            String closed = own.topics().createTopic("closed");
            own.streams().createStream("scoped", 1);
            TopicMessage message = TopicMessage.of("x");

            other.topics().publish(open, message);
            writer.topics().publishBatch(closed, List.of(message)).requireSuccess();
            RecordId id = writer.streams().put("scoped", OutgoingRecord.of("k", "x"));
            ShardReader reader = writer.streams().read("scoped", id.shardId(), StartPosition.oldest());

            assertThat(other.streams().listStreams()).isEmpty();
            assertThat(List.<ThrowingCallable>of(
                            () -> other.topics().publish(closed, message),
                            () -> other.topics().subscribe(open, "any", RAW),
                            () -> other.topics().deleteTopic(open),
                            () -> writer.topics().createTopic("new"),
                            () -> writer.topics().subscriptions(),
                            () -> writer.streams().createStream("new", 1),
                            () -> writer.streams().listStreams(),
                            () -> writer.streams().deleteStream("scoped"),
                            () -> reader.poll(1)))
                    .allSatisfy(call -> assertThatThrownBy(call).hasMessageContaining("is not authorized"));
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void subscribingNeedsTheRightToWriteOrAPolicyThatAdmitsTheTopic() {
        try (SluiceClient own = client(OWN, "*");
                SluiceClient news = client(OWN, "sns:*")) {
            String topic = news.topics().createTopic("newsletter");
            own.queues().createQueue("payouts");
            own.queues().createQueue("unread");
            String stream = "arn:aws:kinesis:us-east-1:" + OWN + ":stream/payouts";
            String files = "arn:aws:firehose:us-east-1:" + OWN + ":deliverystream/payouts";
            String deadLetters = "{\"deadLetterTargetArn\":\"unread\"}";

            assertThatThrownBy(() -> news.topics().subscribe(topic, "payouts", RAW))
                    .hasMessageContaining("sqs:sendmessage");
            assertThatThrownBy(() -> news.topics().subscribe(topic, "kinesis", stream, Map.of()))
                    .hasMessageContaining("kinesis:putrecord");
            assertThatThrownBy(() -> news.topics().subscribe(topic, "firehose", files, Map.of()))
                    .hasMessageContaining("firehose:putrecord");

            own.queues().setAttributes("payouts", allowing(topic));
            assertThatThrownBy(() -> news.topics().subscribe(topic, "payouts", Map.of("RedrivePolicy", deadLetters)))
                    .hasMessageContaining("unread");
            String subscription = news.topics().subscribe(topic, "payouts", RAW);
            assertThatThrownBy(() -> news.topics().setSubscriptionAttribute(subscription, "RedrivePolicy", deadLetters))
                    .hasMessageContaining("unread");
            own.topics().setSubscriptionAttribute(subscription, "RedrivePolicy", deadLetters);
            news.topics().publish(topic, TopicMessage.of("admitted"));
            assertThat(Topics.bodies(own, topic, "payouts")).containsExactly("admitted");

            own.queues().setAttributes("payouts", Map.of("Policy", ""));
            await().until(() -> {
                news.topics().publish(topic, TopicMessage.of("no longer admitted"));
                return !Topics.bodies(own, topic, "unread").isEmpty();
            });
        }
    }

    private static Map<String, String> allowing(String topic) {
        return Map.of("Policy", """
                {"Statement":[{"Effect":"Allow","Principal":{"Service":"sns.amazonaws.com"},
                "Action":"SQS:SendMessage","Condition":{"ArnLike":{"aws:SourceArn":"%s"}}}]}""".formatted(topic));
    }

    private SluiceClient client(String account, String... actions) {
        return AccessKeys.client(cluster, key(account, actions));
    }

    private AccessCredentials key(String account, String... actions) {
        return AccessKeys.create(cluster, account, List.of(actions));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void aLinkNeedsNoKeyButMustBeKnown() throws Exception {
        Cluster keyed = CLUSTER.get();
        try (SluiceClient owner = AccessKeys.client(
                keyed, AccessKeys.create(keyed, "333333333333", List.of("sns:*", "sqs:SendMessage")))) {
            TopicClient topics = owner.topics();
            topics.createTopic("links");
            String mail = topics.subscribe("links", "email", "reader@example.org", Map.of());
            String queue = topics.subscribe("links", "queue", Map.of());
            String link = Topics.awaitAttempts(owner, mail, 1).get(0).answer().replaceFirst("(?s).*\n", "");
            String unsubscribe = keyed.httpAddress(keyed.node(1)) + "/?Action=Unsubscribe&SubscriptionArn=";
            assertThat(Topics.visit(link.substring(0, link.length() - 1) + "1")).isEqualTo(400);
            assertThat(Topics.visit(link)).isEqualTo(200);
            assertThat(Topics.visit(unsubscribe + queue)).isEqualTo(403);
            assertThat(Topics.visit(link.replace("ConfirmSubscription", "DeleteTopic")))
                    .isEqualTo(403);
            Topics.visit(unsubscribe + mail.replaceFirst(".{12}$", "0".repeat(12)));
            assertThat(topics.subscriptionAttributes(mail)).containsEntry("PendingConfirmation", "false");
            assertThat(Topics.visit(unsubscribe + mail)).isEqualTo(200);
            assertThat(topics.subscriptionAttributes(mail)).containsEntry("PendingConfirmation", "true");
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void policiesShareAStreamAndAConsumerButNotTheirManagement() {
        var own = streams(key(OWN, "*"));
        var other = streams(key(OTHER, "*"));
        String stream = "arn:aws:kinesis:us-east-1:" + OWN + ":stream/shared";
        own.createStream(CreateStreamRequest.newBuilder()
                .setStreamName("shared")
                .setShardCount(1)
                .build());
        String consumer = own.registerStreamConsumer(RegisterStreamConsumerRequest.newBuilder()
                        .setStreamArn(stream)
                        .setConsumerName("c")
                        .build())
                .getConsumer()
                .getConsumerArn();
        var put = PutRecordRequest.newBuilder()
                .setStreamArn(stream)
                .setPartitionKey("k")
                .build();
        var subscribe = SubscribeToShardRequest.newBuilder()
                .setConsumerArn(consumer)
                .setShardId("0")
                .setStartingPosition(StartingPosition.newBuilder().setType("TRIM_HORIZON"))
                .build();
        var grant = PutResourcePolicyRequest.newBuilder()
                .setPolicy("{\"Statement\":{\"Effect\":\"Allow\",\"Principal\":{\"AWS\":\"" + OTHER
                        + "\"},\"Action\":\"kinesis:*\"}}");

        assertThatThrownBy(() -> other.putRecord(put)).hasMessageContaining("PERMISSION_DENIED");
        own.putResourcePolicy(grant.setResourceArn(stream).build());
        Awaitility.await().atMost(Cluster.HEALTHY_WITHIN).ignoreExceptions().untilAsserted(() -> other.putRecord(put));
        assertThatThrownBy(() -> other.putResourcePolicy(grant.build())).hasMessageContaining("PERMISSION_DENIED");
        assertThatThrownBy(() -> other.subscribeToShard(subscribe).next()).hasMessageContaining("PERMISSION_DENIED");

        own.putResourcePolicy(grant.setResourceArn(consumer).build());
        Iterator<SubscribeToShardResponse> events = other.subscribeToShard(subscribe);
        assertThat(events.next().getRecordsList()).isNotEmpty();
        own.deleteStream(DeleteStreamRequest.newBuilder()
                .setStreamArn(stream)
                .setEnforceConsumerDeletion(true)
                .build());
        assertThatThrownBy(() -> events.forEachRemaining(event -> {})).hasMessageContaining("NOT_FOUND");
    }

    private StreamServiceGrpc.StreamServiceBlockingStub streams(AccessCredentials key) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + key.written());
        return StreamServiceGrpc.newBlockingStub(anonymous.channel())
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }
}
