package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.CreateQueueRequest;
import io.sluice.api.v1.GetQueueAttributesRequest;
import io.sluice.api.v1.ListPipesRequest;
import io.sluice.api.v1.PutRecordRequest;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.RegisterStreamConsumerRequest;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.api.v1.SetQueueAttributesRequest;
import io.sluice.api.v1.StreamPipe;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.SubscribeToShardRequest;
import io.sluice.api.v1.SubscribeToShardResponse;
import io.sluice.client.AccessCredentials;
import io.sluice.client.ClientConfig;
import io.sluice.client.PipeClient;
import io.sluice.client.SluiceClient;
import io.sluice.client.Transports;
import io.sluice.client.transport.CallFailure;
import io.sluice.client.transport.CallSpec;
import io.sluice.client.transport.StreamListener;
import io.sluice.client.transport.Transport;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Endpoint;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sns.SnsClient;

/** Somebody with a new key that allows all queues, topics, streams and handlers of an account. */
final class KeyHolder implements AutoCloseable {
    final String arn;
    final SluiceClient client;

    private final Cluster cluster;
    private final AccessCredentials key;
    private final Transport transport;

    KeyHolder(Cluster cluster, String account, String name) {
        this.cluster = cluster;
        this.arn = "arn:aws:iam::" + account + ":user/" + name;
        try (SluiceClient root = AccessKeys.client(cluster, AccessKeys.ROOT)) {
            this.key = AccessKeys.create(root, account, name, List.of("*", "sluice:CreateHandler"));
        }
        ClientConfig config = ClientConfig.of(
                        cluster.endpoints().stream().map(Endpoint::address).toList())
                .with(key);
        this.client = SluiceClient.open(config);
        this.transport = Transports.open(config, config.addresses());
    }

    void deleteKey() {
        try (SluiceClient root = AccessKeys.client(cluster, AccessKeys.ROOT)) {
            AccessKeys.delete(root, key);
        }
    }

    <Q, R> R call(MethodDescriptor<Q, R> method, Q request) {
        return transport
                .call(method, request, CallSpec.prompt("", Cluster.HEALTHY_WITHIN))
                .join();
    }

    SnsClient sns() {
        return SnsClient.builder()
                .endpointOverride(URI.create(cluster.httpAddress(cluster.node(1))))
                .region(Region.US_EAST_1)
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .credentialsProvider(() -> AwsBasicCredentials.create(key.keyId(), key.secret()))
                .build();
    }

    String createQueue(String name) {
        return call(
                        QueueServiceGrpc.getCreateQueueMethod(),
                        CreateQueueRequest.newBuilder().setQueueName(name).build())
                .getQueueUrl();
    }

    void setAttribute(String queue, String name, String value) {
        call(
                QueueServiceGrpc.getSetQueueAttributesMethod(),
                SetQueueAttributesRequest.newBuilder()
                        .setQueueUrl(queue)
                        .putAttributes(name, value)
                        .build());
    }

    void send(String queue) {
        call(
                QueueServiceGrpc.getSendMessageMethod(),
                SendMessageRequest.newBuilder()
                        .setQueueUrl(queue)
                        .setMessageBody("text")
                        .build());
    }

    String createStream(String name) {
        client.streams().createStream(name, 1);
        client.streams().setOnDemand(name, true);
        return client.streams().describe(name).arn();
    }

    void put(String stream) {
        call(
                StreamServiceGrpc.getPutRecordMethod(),
                PutRecordRequest.newBuilder()
                        .setStreamName(stream)
                        .setPartitionKey("k")
                        .setData(ByteString.copyFromUtf8("text"))
                        .build());
    }

    String register(String stream, String name) {
        return call(
                        StreamServiceGrpc.getRegisterStreamConsumerMethod(),
                        RegisterStreamConsumerRequest.newBuilder()
                                .setStreamArn(stream)
                                .setConsumerName(name)
                                .build())
                .getConsumer()
                .getConsumerArn();
    }

    StreamPipe pipe(PipeClient.Source source) {
        var request =
                ListPipesRequest.newBuilder().setStreamName(source.stream()).setSourceQueueName(source.queue());
        return call(ConsumerGroupServiceGrpc.getListPipesMethod(), request.build())
                .getPipes(0);
    }

    int visible(String queue) {
        String name = "ApproximateNumberOfMessages";
        return Integer.parseInt(call(
                        QueueServiceGrpc.getGetQueueAttributesMethod(),
                        GetQueueAttributesRequest.newBuilder()
                                .setQueueUrl(queue)
                                .addAttributeNames(name)
                                .build())
                .getAttributesOrThrow(name));
    }

    /** Returns after the first event of a consumer's first shard. The result completes when the events end. */
    CompletableFuture<Void> subscribe(String consumer) {
        CompletableFuture<Void> began = new CompletableFuture<>();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        var events = transport.stream(
                StreamServiceGrpc.getSubscribeToShardMethod(), "", new StreamListener<SubscribeToShardResponse>() {
                    @Override
                    public void heard(SubscribeToShardResponse event) {
                        began.complete(null);
                    }

                    @Override
                    public void ended(CallFailure reason) {
                        began.completeExceptionally(new AssertionError(reason.toString()));
                        ended.complete(null);
                    }
                });
        var request =
                SubscribeToShardRequest.newBuilder().setConsumerArn(consumer).setShardId("shardId-000000000000");
        request.getStartingPositionBuilder().setType("LATEST");
        events.send(request.build());
        events.halfClose();
        assertThat(began).succeedsWithin(Cluster.HEALTHY_WITHIN);
        return ended;
    }

    @Override
    public void close() {
        transport.close();
        client.close();
    }
}
