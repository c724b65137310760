package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.sluice.api.v1.ChannelServiceGrpc;
import io.sluice.api.v1.CreateChannelRequest;
import io.sluice.api.v1.CreateStreamQueueRequest;
import io.sluice.api.v1.DeleteChannelRequest;
import io.sluice.api.v1.DeleteDeliveryStreamRequest;
import io.sluice.api.v1.DeleteQueueRequest;
import io.sluice.api.v1.DeleteStreamQueueRequest;
import io.sluice.api.v1.DeleteStreamRequest;
import io.sluice.api.v1.DeleteTopicRequest;
import io.sluice.api.v1.DeregisterStreamConsumerRequest;
import io.sluice.api.v1.DescribeStreamQueueRequest;
import io.sluice.api.v1.FirehoseServiceGrpc;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.RegisterStreamConsumerRequest;
import io.sluice.api.v1.StreamQueueServiceGrpc;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.TopicServiceGrpc;
import io.sluice.client.ClientConfig;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.Transports;
import io.sluice.client.cli.firehose.DestinationSettings;
import io.sluice.client.transport.CallSpec;
import io.sluice.client.transport.Transport;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.SharedCluster;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The retry of a deletion gets the first response, and leaves a new resource of the same name alone. */
@Tag("faults")
final class RetriedDeletionTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared(SharedCluster.WITH_KEYS);

    private static final String WITH_BUCKET = "565656565656";

    private final ClientConfig config = ClientConfig.of(
                    CLUSTER.get().endpoints().stream().map(Endpoint::address).toList())
            .with(AccessKeys.create(CLUSTER.get(), WITH_BUCKET, List.of("*")));

    @AutoClose
    private final SluiceClient client = SluiceClient.open(config);

    @AutoClose
    private final Transport transport = Transports.open(config, config.addresses());

    @Test
    void ofAQueueSucceeds() {
        client.queues().createQueue("retried");

        assertOnlyItsRetrySucceeds(
                QueueServiceGrpc.getDeleteQueueMethod(),
                DeleteQueueRequest.newBuilder().setQueueUrl("retried").build());
    }

    @Test
    void ofAStreamSucceeds() {
        client.streams().createStream("retried", 2);

        assertOnlyItsRetrySucceeds(
                StreamServiceGrpc.getDeleteStreamMethod(),
                DeleteStreamRequest.newBuilder().setStreamName("retried").build());
    }

    @Test
    void ofAConsumerSucceeds() {
        var registration = RegisterStreamConsumerRequest.newBuilder()
                .setStreamArn(onDemandStream("consumer"))
                .setConsumerName("retried");
        String arn = call(StreamServiceGrpc.getRegisterStreamConsumerMethod(), registration.build())
                .getConsumer()
                .getConsumerArn();

        assertOnlyItsRetrySucceeds(
                StreamServiceGrpc.getDeregisterStreamConsumerMethod(),
                DeregisterStreamConsumerRequest.newBuilder().setConsumerArn(arn).build());
    }

    @Test
    void ofAQueueOnAStreamSucceeds() {
        String arn = queueOnNewStream("retried-queue");

        assertOnlyItsRetrySucceeds(
                StreamQueueServiceGrpc.getDeleteQueueMethod(),
                DeleteStreamQueueRequest.newBuilder().setQueueArn(arn).build());
    }

    @Test
    void ofAChannelSucceeds() {
        var creation = CreateChannelRequest.newBuilder()
                .setChannelName("retried")
                .setServiceExecutionRoleArn("arn:aws:iam::" + WITH_BUCKET + ":role/any");
        creation.addStreamConfigurationListBuilder()
                .setStreamArn(onDemandStream("retried-channel"))
                .getRecordConfigurationBuilder()
                .setRecordFormatType("STRING");
        creation.getS3DestinationConfigurationBuilder()
                .getStorageConfigurationBuilder()
                .setBucketArn("arn:aws:s3:::unmounted")
                .setExpectedBucketOwner(WITH_BUCKET)
                .setCompressionType("NONE");
        String arn = call(ChannelServiceGrpc.getCreateChannelMethod(), creation.build())
                .getChannelDescription()
                .getChannelArn();

        assertOnlyItsRetrySucceeds(
                ChannelServiceGrpc.getDeleteChannelMethod(),
                DeleteChannelRequest.newBuilder().setChannelArn(arn).build());
    }

    @Test
    void ofADeliveryStreamSucceedsWithEitherSource() {
        for (String streamArn : List.of("", onDemandStream("retried-delivery"))) {
            String name = streamArn.isEmpty() ? "retried-puts" : "retried-reader";
            client.firehose()
                    .create(DestinationSettings.defaults(name, false)
                            .set("bucket", "unmounted")
                            .creation(name, streamArn)
                            .build());

            assertOnlyItsRetrySucceeds(
                    FirehoseServiceGrpc.getDeleteDeliveryStreamMethod(),
                    DeleteDeliveryStreamRequest.newBuilder()
                            .setDeliveryStreamName(name)
                            .build());
        }
    }

    @Test
    void itsIdIsRefusedForAnotherName() {
        client.queues().createQueue("first-of-id");
        client.queues().createQueue("second-of-id");
        var deletion = withNewId(
                DeleteQueueRequest.newBuilder().setQueueUrl("first-of-id").build());
        call(QueueServiceGrpc.getDeleteQueueMethod(), deletion);

        for (String other : List.of("second-of-id", "never-created")) {
            assertRefusedForItsId(
                    QueueServiceGrpc.getDeleteQueueMethod(),
                    deletion.toBuilder().setQueueUrl(other).build());
        }
    }

    @Test
    void itsIdIsRefusedForANameWithTheSameHashCode() {
        assertThat("jobs-an").hasSameHashCodeAs("jobs-c0");
        client.queues().createQueue("jobs-an");
        var deletion =
                withNewId(DeleteQueueRequest.newBuilder().setQueueUrl("jobs-an").build());
        call(QueueServiceGrpc.getDeleteQueueMethod(), deletion);

        assertRefusedForItsId(
                QueueServiceGrpc.getDeleteQueueMethod(),
                deletion.toBuilder().setQueueUrl("jobs-c0").build());
    }

    @Test
    void aRefusedIdLeavesAQueueOnAStreamWhole() {
        String kept = queueOnNewStream("kept-queue");
        var deletion = withNewId(DeleteStreamQueueRequest.newBuilder()
                .setQueueArn(queueOnNewStream("deleted-queue"))
                .build());
        call(StreamQueueServiceGrpc.getDeleteQueueMethod(), deletion);

        assertRefusedForItsId(
                StreamQueueServiceGrpc.getDeleteQueueMethod(),
                deletion.toBuilder().setQueueArn(kept).build());

        var description = call(
                StreamQueueServiceGrpc.getDescribeQueueMethod(),
                DescribeStreamQueueRequest.newBuilder().setQueueArn(kept).build());
        assertThat(description.getQueueDescription().getQueueStatus()).isEqualTo("ACTIVE");
    }

    @Test
    void leavesANewTopicAlone() {
        String arn = client.topics().createTopic("renewed");
        var deletion =
                withNewId(DeleteTopicRequest.newBuilder().setTopicArn(arn).build());
        call(TopicServiceGrpc.getDeleteTopicMethod(), deletion);
        occupyTheEmptiestTablet("after-topic");
        client.topics().createTopic("renewed", Map.of("DisplayName", "kept"), Map.of());

        call(TopicServiceGrpc.getDeleteTopicMethod(), deletion);

        assertThat(client.topics().describe("renewed").attributes()).containsEntry("DisplayName", "kept");
    }

    @Test
    void leavesANewStreamAlone() {
        client.streams().createStream("renewed", 1);
        var deletion = withNewId(
                DeleteStreamRequest.newBuilder().setStreamName("renewed").build());
        call(StreamServiceGrpc.getDeleteStreamMethod(), deletion);
        occupyTheEmptiestTablet("after-stream");
        client.streams().createStream("renewed", 1);
        String shard = client.streams()
                .put("renewed", OutgoingRecord.of("key", "kept"))
                .shardId();

        call(StreamServiceGrpc.getDeleteStreamMethod(), deletion);

        assertThat(client.streams()
                        .read("renewed", shard, StartPosition.oldest())
                        .poll(10))
                .hasSize(1);
    }

    /** The next resource then goes to a tablet that has not seen the deletion's request id. */
    private void occupyTheEmptiestTablet(String queue) {
        client.queues().createQueue(queue);
    }

    private <Q extends Message> void assertOnlyItsRetrySucceeds(MethodDescriptor<Q, ?> method, Q deletion) {
        Q request = withNewId(deletion);
        Object first = call(method, request);

        assertThat(call(method, request)).isEqualTo(first);
        assertThatThrownBy(() -> call(method, withNewId(deletion))).hasMessageFindingMatch("not found|does not exist");
    }

    private <Q> void assertRefusedForItsId(MethodDescriptor<Q, ?> method, Q request) {
        assertThatThrownBy(() -> call(method, request))
                .hasMessageContaining("already used for a request with other content");
    }

    @SuppressWarnings("unchecked") // a message's builder builds the same type
    private <Q extends Message> Q withNewId(Q request) {
        return (Q) request.toBuilder()
                .setField(request.getDescriptorForType().findFieldByName("request_id"), transport.nextRequestId())
                .build();
    }

    private String queueOnNewStream(String name) {
        var creation = CreateStreamQueueRequest.newBuilder().setQueueName(name);
        creation.addStreamConfigurationListBuilder().setStreamArn(onDemandStream(name));
        return call(StreamQueueServiceGrpc.getCreateQueueMethod(), creation.build())
                .getQueueDescription()
                .getQueueArn();
    }

    private String onDemandStream(String name) {
        client.streams().createStream(name, 1);
        client.streams().setOnDemand(name, true);
        return client.streams().describe(name).arn();
    }

    private <Q, R> R call(MethodDescriptor<Q, R> method, Q request) {
        return transport
                .call(method, request, CallSpec.prompt("", Cluster.HEALTHY_WITHIN))
                .join();
    }
}
