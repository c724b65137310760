package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.MethodDescriptor;
import io.sluice.api.v1.ChannelServiceGrpc;
import io.sluice.api.v1.CreateChannelRequest;
import io.sluice.api.v1.CreateStreamQueueRequest;
import io.sluice.api.v1.DeleteChannelRequest;
import io.sluice.api.v1.PutResourcePolicyRequest;
import io.sluice.api.v1.StreamQueueServiceGrpc;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.client.AccessCredentials;
import io.sluice.client.ClientConfig;
import io.sluice.client.PipeClient;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.Transports;
import io.sluice.client.transport.CallSpec;
import io.sluice.client.transport.Transport;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.SharedCluster;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The policy of a channel or a queue on a stream also guards its pipe. */
@Tag("tools")
final class PipePoliciesTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared(SharedCluster.WITH_KEYS);

    private static final String WITH_BUCKET = "565656565656";

    private final AccessCredentials key = AccessKeys.create(CLUSTER.get(), WITH_BUCKET, List.of("*"));
    private final ClientConfig config = ClientConfig.of(
                    CLUSTER.get().endpoints().stream().map(Endpoint::address).toList())
            .with(key);

    @AutoClose
    private final SluiceClient client = SluiceClient.open(config);

    @AutoClose
    private final Transport transport = Transports.open(config, config.addresses());

    @Test
    void denyingUpdateQueueStopsAReset() {
        var request = CreateStreamQueueRequest.newBuilder().setQueueName("guarded");
        request.addStreamConfigurationListBuilder().setStreamArn(onDemandStream("queued"));
        String queue = call(StreamQueueServiceGrpc.getCreateQueueMethod(), request.build())
                .getQueueDescription()
                .getQueueArn();
        reset("queued", "pipe:queue:guarded");

        deny("kinesis:UpdateQueue", queue);

        assertThatThrownBy(() -> reset("queued", "pipe:queue:guarded")).hasMessageContaining("kinesis:updatequeue");
    }

    @Test
    void denyingUpdateChannelStopsAResetAndAPause() {
        var request = CreateChannelRequest.newBuilder()
                .setChannelName("guarded")
                .setServiceExecutionRoleArn("arn:aws:iam::" + WITH_BUCKET + ":role/any");
        request.addStreamConfigurationListBuilder()
                .setStreamArn(onDemandStream("channelled"))
                .getRecordConfigurationBuilder()
                .setRecordFormatType("STRING");
        request.getS3DestinationConfigurationBuilder()
                .getStorageConfigurationBuilder()
                .setBucketArn("arn:aws:s3:::unmounted")
                .setExpectedBucketOwner(WITH_BUCKET)
                .setCompressionType("NONE");
        String channel = call(ChannelServiceGrpc.getCreateChannelMethod(), request.build())
                .getChannelDescription()
                .getChannelArn();
        PipeClient.Source source = PipeClient.Source.ofStream("channelled");
        reset("channelled", "pipe:channel:guarded");
        client.pipes().setPaused(source, "channel:guarded", false);

        deny("kinesis:UpdateChannel", channel);

        assertThatThrownBy(() -> reset("channelled", "pipe:channel:guarded"))
                .hasMessageContaining("kinesis:updatechannel");
        assertThatThrownBy(() -> client.pipes().setPaused(source, "channel:guarded", true))
                .hasMessageContaining("kinesis:updatechannel");
        call(
                ChannelServiceGrpc.getDeleteChannelMethod(),
                DeleteChannelRequest.newBuilder().setChannelArn(channel).build());
    }

    @Test
    void aMissingChannelIsReportedOnlyAfterThePermissionIsChecked() {
        onDemandStream("bare");
        AccessCredentials narrowKey = AccessKeys.create(CLUSTER.get(), WITH_BUCKET, List.of("kinesis:SetPipePaused"));
        PipeClient.Source source = PipeClient.Source.ofStream("bare");

        try (SluiceClient narrow = AccessKeys.client(CLUSTER.get(), narrowKey)) {
            assertThatThrownBy(() -> narrow.pipes().setPaused(source, "channel:absent", true))
                    .hasMessageContaining("kinesis:updatechannel");
        }
        assertThatThrownBy(() -> client.pipes().setPaused(source, "channel:absent", true))
                .hasMessageContaining("not found");
    }

    private String onDemandStream(String name) {
        client.streams().createStream(name, 1);
        client.streams().setOnDemand(name, true);
        return client.streams().describe(name).arn();
    }

    private void reset(String stream, String group) {
        assertThat(client.consumerGroups().reset(stream, group, "", StartPosition.oldest()))
                .isNotEmpty();
    }

    private void deny(String action, String arn) {
        String policy = """
                {"Version": "2012-10-17",
                 "Statement": [{"Effect": "Deny", "Principal": "*", "Action": "%s", "Resource": "%s"}]}
                """.formatted(action, arn);
        call(
                StreamServiceGrpc.getPutResourcePolicyMethod(),
                PutResourcePolicyRequest.newBuilder()
                        .setResourceArn(arn)
                        .setPolicy(policy)
                        .build());
    }

    private <Q, R> R call(MethodDescriptor<Q, R> method, Q request) {
        return transport
                .call(method, request, CallSpec.prompt("", Cluster.HEALTHY_WITHIN))
                .join();
    }
}
