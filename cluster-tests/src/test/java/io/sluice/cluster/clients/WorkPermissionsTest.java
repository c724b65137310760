package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.CreateDeliveryStreamRequest;
import io.sluice.api.v1.CreateQueueRequest;
import io.sluice.api.v1.CreateStreamQueueRequest;
import io.sluice.api.v1.DeleteDeliveryStreamRequest;
import io.sluice.api.v1.DeleteStreamQueueRequest;
import io.sluice.api.v1.DescribeStreamQueueRequest;
import io.sluice.api.v1.FirehoseServiceGrpc;
import io.sluice.api.v1.ListSchedulesRequest;
import io.sluice.api.v1.PublishRequest;
import io.sluice.api.v1.PutResourcePolicyRequest;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.ReceiveMessageRequest;
import io.sluice.api.v1.ReceiveQueueRecordsRequest;
import io.sluice.api.v1.Recurrence;
import io.sluice.api.v1.ScheduleMessageRequest;
import io.sluice.api.v1.StartMessageMoveTaskRequest;
import io.sluice.api.v1.StreamQueueServiceGrpc;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.SubscribeRequest;
import io.sluice.api.v1.TopicServiceGrpc;
import io.sluice.client.HttpHandler;
import io.sluice.client.MoveInfo;
import io.sluice.client.PipeClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.SharedCluster;
import io.sluice.cluster.harness.TestHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sns.model.Subscription;

/** Work of each kind stops when a policy says so, tells why, loses nothing, and goes on with its permission. */
@Tag("tools")
final class WorkPermissionsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared(SharedCluster.WITH_KEYS);

    /** Has a bucket. */
    private static final String OWN = "565656565656";

    private static final String PARTNER = "575757575757";
    private static final Duration QUIET = Duration.ofSeconds(2);

    private final KeyHolder owner = new KeyHolder(CLUSTER.get(), OWN, "owner");

    /** Sets the work up. Each test deletes its key. */
    private final KeyHolder leaver = new KeyHolder(CLUSTER.get(), OWN, "leaver");

    private final KeyHolder partner = new KeyHolder(CLUSTER.get(), PARTNER, "partner");

    @AfterEach
    void close() {
        List.of(owner, leaver, partner).forEach(KeyHolder::close);
    }

    @Test
    void aHandlerOutlivesItsKeyAndStopsAtADenialOfItsCreator() throws IOException {
        owner.createQueue("work-jobs");
        PipeClient.Source source = PipeClient.Source.ofQueue("work-jobs");
        try (TestHandler handler = TestHandler.started(request -> TestHandler.Response.OK)) {
            var pipe = PipeClient.Definition.toHandler("work", HttpHandler.at(handler.url()));
            leaver.client.pipes().create(source, pipe);
            leaver.deleteKey();
            setQueuePolicy("work-jobs", """
                    {"Effect": "Deny", "Principal": "*", "Action": "sqs:ReceiveMessage",
                     "Condition": {"NotIpAddress": {"aws:SourceIp": "127.0.0.0/8"}}},
                    {"Effect": "Deny", "Principal": "*", "Action": "sqs:DeleteMessage",
                     "Condition": {"Bool": {"aws:SecureTransport": "false"}}}""");
            awaitQuiet(() -> owner.pipe(source).getLastError().isEmpty());
            owner.send("work-jobs");
            awaitTrue(() -> handler.requests().size() == 1);
            assertThat(owner.pipe(source).getCreator()).isEqualTo(leaver.arn);

            setQueuePolicy("work-jobs", denial("sqs:ReceiveMessage"));
            awaitTrue(() -> owner.pipe(source).getLastError().contains("sqs:ReceiveMessage to " + leaver.arn));
            owner.send("work-jobs");
            awaitQuiet(() -> handler.requests().size() == 1);

            owner.client.pipes().update(source, pipe);
            awaitTrue(() -> handler.requests().size() == 2
                    && owner.pipe(source).getLastError().isEmpty());
            assertThat(owner.pipe(source).getCreator()).isEqualTo(owner.arn);
            owner.client.pipes().delete(source, "work");
        }
    }

    @Test
    void aPipeToAQueueKeepsItsPosition() {
        owner.createStream("work-piped");
        owner.createQueue("work-piped");
        PipeClient.Source source = PipeClient.Source.ofStream("work-piped");
        leaver.client.pipes().create(source, PipeClient.Definition.toQueue("copy", "work-piped"));
        leaver.deleteKey();

        setQueuePolicy("work-piped", denial("sqs:SendMessage"));
        awaitTrue(() -> owner.pipe(source).getLastError().contains("sqs:SendMessage"));
        owner.put("work-piped");
        awaitQuiet(() -> owner.visible("work-piped") == 0);

        setQueuePolicy("work-piped", "");
        awaitTrue(() -> owner.visible("work-piped") == 1
                && owner.pipe(source).getLastError().isEmpty());
        owner.client.pipes().delete(source, "copy");
    }

    @Test
    void aRecordWaitsWhileItsDeadLetterQueueRefusesThePipe() throws IOException {
        owner.createStream("work-failing");
        owner.createQueue("work-failed");
        PipeClient.Source source = PipeClient.Source.ofStream("work-failing");
        try (TestHandler handler = TestHandler.started(request -> new TestHandler.Response(422, ""))) {
            HttpHandler once = HttpHandler.at(handler.url()).withMaxAttempts(1).withDeadLetterQueue("work-failed");
            leaver.client.pipes().create(source, PipeClient.Definition.toHandler("fails", once));
            leaver.deleteKey();
            setQueuePolicy("work-failed", denial("sqs:SendMessage"));
            owner.put("work-failing");
            awaitTrue(() -> owner.pipe(source).getLastError().contains("sqs:SendMessage"));
            assertThat(owner.visible("work-failed")).isZero();

            setQueuePolicy("work-failed", "");
            awaitTrue(() -> owner.visible("work-failed") == 1);
            owner.client.pipes().delete(source, "fails");
        }
    }

    @Test
    void theResourcesOnAStreamStopAtADenialOfItsRecords() {
        String stream = owner.createStream("work-read");
        var onStream = CreateStreamQueueRequest.newBuilder().setQueueName("work-read");
        onStream.addStreamConfigurationListBuilder().setStreamArn(stream);
        String queue = leaver.call(StreamQueueServiceGrpc.getCreateQueueMethod(), onStream.build())
                .getQueueDescription()
                .getQueueArn();
        var delivery = CreateDeliveryStreamRequest.newBuilder()
                .setDeliveryStreamName("work-read")
                .setDeliveryStreamType("KinesisStreamAsSource");
        delivery.getKinesisStreamSourceConfigurationBuilder()
                .setKinesisStreamArn(stream)
                .setRoleArn("arn:aws:iam::" + OWN + ":role/any");
        delivery.getS3DestinationConfigurationBuilder()
                .setBucketArn("arn:aws:s3:::unmounted")
                .setRoleArn("arn:aws:iam::" + OWN + ":role/any");
        leaver.call(FirehoseServiceGrpc.getCreateDeliveryStreamMethod(), delivery.build());
        leaver.deleteKey();
        Supplier<Stream<String>> errors = () -> Stream.of(
                owner.call(
                                StreamQueueServiceGrpc.getDescribeQueueMethod(),
                                DescribeStreamQueueRequest.newBuilder()
                                        .setQueueArn(queue)
                                        .build())
                        .getQueueDescription()
                        .getLastError(),
                owner.client.firehose().describe("work-read").getLastError());
        var receive = ReceiveQueueRecordsRequest.newBuilder()
                .setQueueArn(queue)
                .setWaitTimeSeconds(1)
                .build();
        IntSupplier received = () -> owner.call(StreamQueueServiceGrpc.getReceiveQueueRecordsMethod(), receive)
                .getQueueRecordsCount();

        setStreamPolicy(stream, denial("kinesis:GetRecords"));
        awaitTrue(() -> errors.get().allMatch(error -> error.contains("kinesis:GetRecords")));
        owner.put("work-read");
        awaitQuiet(() -> received.getAsInt() == 0);

        setStreamPolicy(stream, denial("kinesis:PutRecord"));
        awaitTrue(() -> received.getAsInt() == 1);
        awaitTrue(() -> errors.get().allMatch(String::isEmpty));
        assertThat(owner.client.firehose().describe("work-read").getCreator()).isEqualTo(leaver.arn);
        owner.call(
                FirehoseServiceGrpc.getDeleteDeliveryStreamMethod(),
                DeleteDeliveryStreamRequest.newBuilder()
                        .setDeliveryStreamName("work-read")
                        .setAllowForceDelete(true)
                        .build());
        owner.call(
                StreamQueueServiceGrpc.getDeleteQueueMethod(),
                DeleteStreamQueueRequest.newBuilder().setQueueArn(queue).build());
    }

    @Test
    void theSchedulesOfAnotherAccountNeedItsPermission() {
        String url = owner.createQueue("work-inbox");
        setQueuePolicy("work-inbox", permission("sqs:ScheduleMessage"));
        var later = ScheduleMessageRequest.newBuilder().setQueueUrl(url).setMessageBody("tick");
        long dueMillis = System.currentTimeMillis() + 5_000;
        await().ignoreExceptions()
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> partner.call(
                                QueueServiceGrpc.getScheduleMessageMethod(),
                                later.clone()
                                        .setScheduleId("once")
                                        .setAtTimestamp(dueMillis)
                                        .build())
                        != null);
        Recurrence twice = Recurrence.newBuilder()
                .setRateMillis(1_000)
                .setStartTimestamp(dueMillis)
                .setMaxRuns(2)
                .build();
        await().ignoreExceptions()
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> partner.call(
                                QueueServiceGrpc.getScheduleMessageMethod(),
                                later.clone()
                                        .setScheduleId("twice")
                                        .setRecurrence(twice)
                                        .build())
                        != null);
        setQueuePolicy("work-inbox", "");
        leaver.call(
                QueueServiceGrpc.getScheduleMessageMethod(),
                later.setScheduleId("own").setAtTimestamp(dueMillis + 1).build());
        leaver.deleteKey();

        awaitQuiet(() -> owner.visible("work-inbox") == 1);
        assertThat(owner.call(
                                QueueServiceGrpc.getListSchedulesMethod(),
                                ListSchedulesRequest.newBuilder()
                                        .setQueueUrl(url)
                                        .build())
                        .getSchedulesList())
                .hasSize(2)
                .allMatch(schedule -> schedule.getCreator().equals(partner.arn)
                        && schedule.getLastError().contains("sqs:ScheduleMessage"));

        setQueuePolicy("work-inbox", permission("sqs:ScheduleMessage"));
        awaitTrue(() -> owner.visible("work-inbox") == 4);
    }

    @Test
    void aMoveWaitsWhileItsDestinationDeniesIt() {
        owner.createQueue("work-dead");
        owner.createQueue("work-live");
        owner.setAttribute(
                "work-live",
                "RedrivePolicy",
                "{\"deadLetterTargetArn\": \"%s\", \"maxReceiveCount\": 1}".formatted(arn("sqs", OWN, "work-dead")));
        IntStream.range(0, 8).forEach(i -> owner.send("work-dead"));
        var start = StartMessageMoveTaskRequest.newBuilder()
                .setSourceArn(arn("sqs", OWN, "work-dead"))
                .setDestinationArn(arn("sqs", OWN, "work-live"))
                .setMaxNumberOfMessagesPerSecond(1);
        leaver.call(QueueServiceGrpc.getStartMessageMoveTaskMethod(), start.build());
        leaver.deleteKey();
        Supplier<MoveInfo> move =
                () -> owner.client.queues().listMoves(start.getSourceArn(), 1).getFirst();

        setQueuePolicy("work-live", denial("sqs:SendMessage"));
        awaitTrue(() -> move.get().failureReason().contains("sqs:SendMessage"));
        long atMost = move.get().moved() + 2;
        await().during(Duration.ofSeconds(4))
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> move.get().moved() <= atMost);
        assertThat(move.get().status()).isEqualTo("RUNNING");
        assertThat(move.get().creator()).isEqualTo(leaver.arn);

        setQueuePolicy("work-live", "");
        awaitTrue(() -> owner.visible("work-live") == 8);
    }

    @Test
    void aMoveWaitsWhileAFormerSourceDeniesIt() {
        String redrive =
                "{\"deadLetterTargetArn\": \"%s\", \"maxReceiveCount\": 1}".formatted(arn("sqs", OWN, "work-letters"));
        owner.createQueue("work-letters");
        for (String source : List.of("work-present", "work-former")) {
            owner.createQueue(source);
            owner.setAttribute(source, "RedrivePolicy", redrive);
        }
        owner.send("work-former");
        var receive =
                ReceiveMessageRequest.newBuilder().setQueueUrl("work-former").setVisibilityTimeout(0);
        awaitTrue(() -> {
            owner.call(QueueServiceGrpc.getReceiveMessageMethod(), receive.build());
            return owner.visible("work-letters") == 1;
        });
        owner.setAttribute("work-former", "RedrivePolicy", "");
        setQueuePolicy("work-former", denial("sqs:SendMessage"));
        awaitQuiet(() -> owner.visible("work-former") == 0);

        var start = StartMessageMoveTaskRequest.newBuilder().setSourceArn(arn("sqs", OWN, "work-letters"));
        leaver.call(QueueServiceGrpc.getStartMessageMoveTaskMethod(), start.build());
        leaver.deleteKey();
        awaitTrue(() -> owner.client
                .queues()
                .listMoves(start.getSourceArn(), 1)
                .getFirst()
                .failureReason()
                .contains("work-former does not allow sqs:SendMessage"));
        awaitQuiet(() -> owner.visible("work-former") == 0);

        setQueuePolicy("work-former", "");
        awaitTrue(() -> owner.visible("work-former") == 1);
    }

    @Test
    void theSubscriptionOfAnotherAccountNeedsItsPermission() {
        String topic = owner.client.topics().createTopic("work-news");
        String allowed = policy(permission("sns:Subscribe").replace("}}", "}, \"Resource\": \"*\"}"));
        owner.client.topics().setAttribute(topic, "Policy", allowed);
        String queue = partner.call(
                        QueueServiceGrpc.getCreateQueueMethod(),
                        CreateQueueRequest.newBuilder()
                                .setQueueName("work-news")
                                .putAttributes(
                                        "Policy",
                                        policy("{\"Effect\": \"Allow\","
                                                + " \"Principal\": {\"Service\": \"sns.amazonaws.com\"},"
                                                + " \"Action\": \"sqs:SendMessage\"}"))
                                .build())
                .getQueueUrl();
        String subscription = partner.client.topics().subscribe(topic, arn("sqs", PARTNER, "work-news"), Map.of());
        partner.deleteKey();
        try (KeyHolder reader = new KeyHolder(CLUSTER.get(), PARTNER, "reader")) {
            owner.client.topics().setAttribute(topic, "Policy", allowed.replace("sns:Subscribe", "sns:Publish"));
            awaitQuiet(() -> reader.visible(queue) == 0);
            owner.call(
                    TopicServiceGrpc.getPublishMethod(),
                    PublishRequest.newBuilder()
                            .setTopicArn(topic)
                            .setMessage("held")
                            .build());
            awaitTrue(() -> reader.client
                    .topics()
                    .attempts(subscription)
                    .toString()
                    .contains("sns:Subscribe to " + partner.arn));
            assertThat(reader.visible(queue)).isZero();

            owner.client.topics().setAttribute(topic, "Policy", allowed);
            awaitTrue(() -> reader.visible(queue) == 1);
        }
    }

    @Test
    void anotherAccountThatMayListSubscriptionsSeesOnlyItsOwnTokens() {
        String topic = owner.client.topics().createTopic("work-hooks");
        owner.client
                .topics()
                .setAttribute(
                        topic,
                        "Policy",
                        policy(Stream.of("sns:Subscribe", "sns:ListSubscriptionsByTopic")
                                .map(action -> permission(action).replace("}}", "}, \"Resource\": \"*\"}"))
                                .collect(Collectors.joining(","))));
        for (KeyHolder subscriber : List.of(owner, partner)) {
            String url = "http://127.0.0.1:1/?token=" + (subscriber == owner ? "owners" : "partners");
            subscriber.call(
                    TopicServiceGrpc.getSubscribeMethod(),
                    SubscribeRequest.newBuilder()
                            .setTopicArn(topic)
                            .setProtocol("http")
                            .setEndpoint(url)
                            .build());
        }

        try (SnsClient sns = partner.sns()) {
            assertThat(sns.listSubscriptionsByTopic(request -> request.topicArn(topic))
                            .subscriptions())
                    .map(Subscription::endpoint)
                    .containsExactlyInAnyOrder("http://127.0.0.1:1/?token=****", "http://127.0.0.1:1/?token=partners");
        }
        owner.client.topics().deleteTopic(topic);
    }

    @Test
    void aSubscriptionToAShardEndsWithItsKeyOrItsPermission() {
        String stream = owner.createStream("work-pushed");
        CompletableFuture<Void> ofLeaver = leaver.subscribe(owner.register(stream, "one"));
        leaver.deleteKey();
        assertThat(ofLeaver).succeedsWithin(Cluster.HEALTHY_WITHIN);

        String consumer = owner.register(stream, "two");
        CompletableFuture<Void> ofOwner = owner.subscribe(consumer);
        setStreamPolicy(consumer, denial("kinesis:SubscribeToShard").replace(leaver.arn, owner.arn));
        assertThat(ofOwner).succeedsWithin(Cluster.HEALTHY_WITHIN);
    }

    private static void awaitTrue(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1)).until(condition);
    }

    /** Longer than a new policy takes to reach every node. */
    private static void awaitQuiet(Callable<Boolean> condition) {
        await().during(QUIET).atMost(Cluster.HEALTHY_WITHIN).until(condition);
    }

    private String denial(String action) {
        return "{\"Effect\": \"Deny\", \"Principal\": {\"AWS\": \"%s\"}, \"Action\": \"%s\"}"
                .formatted(leaver.arn, action);
    }

    private static String permission(String action) {
        return "{\"Effect\": \"Allow\", \"Action\": \"%s\", \"Principal\": {\"AWS\": \"%s\"}}"
                .formatted(action, PARTNER);
    }

    private static String policy(String statements) {
        return statements.isEmpty() ? "" : "{\"Version\": \"2012-10-17\", \"Statement\": [" + statements + "]}";
    }

    private static String arn(String service, String account, String name) {
        return String.join(":", "arn:aws", service, "us-east-1", account, name);
    }

    private void setQueuePolicy(String queue, String statements) {
        owner.setAttribute(queue, "Policy", policy(statements));
    }

    private void setStreamPolicy(String arn, String statement) {
        String policy = policy(statement.replace("\"Action\"", "\"Resource\": \"" + arn + "\", \"Action\""));
        owner.call(
                StreamServiceGrpc.getPutResourcePolicyMethod(),
                PutResourcePolicyRequest.newBuilder()
                        .setResourceArn(arn)
                        .setPolicy(policy)
                        .build());
    }
}
