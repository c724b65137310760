package io.sluice.node.app.warmup;

import com.google.common.net.InetAddresses;
import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptors;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusException;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.MetadataUtils;
import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.ConsumeAcknowledge;
import io.sluice.api.v1.ConsumeCredit;
import io.sluice.api.v1.ConsumeMessages;
import io.sluice.api.v1.ConsumeRequest;
import io.sluice.api.v1.ConsumeResponse;
import io.sluice.api.v1.ConsumeStart;
import io.sluice.api.v1.CreateAccessKeyRequest;
import io.sluice.api.v1.CreateQueueRequest;
import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.CreateTopicRequest;
import io.sluice.api.v1.DeleteMessageBatchRequest;
import io.sluice.api.v1.GetRecordsRequest;
import io.sluice.api.v1.GetShardIteratorRequest;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.PackedRecords;
import io.sluice.api.v1.PublishBatchRequest;
import io.sluice.api.v1.PublishRequest;
import io.sluice.api.v1.PutRecordsRequest;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.ReceiveMessageRequest;
import io.sluice.api.v1.SendMessageBatchRequest;
import io.sluice.api.v1.SendMessageBatchRequestEntry;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.SubscribeRequest;
import io.sluice.api.v1.TopicServiceGrpc;
import io.sluice.api.v1.TransferLeaderRequest;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The calls that Sluice's own clients make under load. Each round has one thread; {@link #close} ends them. */
final class GrpcCalls implements AutoCloseable {
    /** Long enough for the slowest start; the warm-up has its own limit. */
    private static final long CALL_SECONDS = 20;

    private static final int BATCH = 10;
    private static final int DATA_TABLET = 1;
    private static final int DELIVERIES_PER_STREAM = 4;
    private static final String BODY = "warm-up ".repeat(25);
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private final ScratchSettings settings;
    private final ScratchResources resources;
    private final List<ManagedChannel> channels;
    private final AtomicLong requests = new AtomicLong();
    private String shardIterator = "";

    GrpcCalls(ScratchSettings settings) {
        this.settings = settings;
        this.resources = new ScratchResources(settings);
        ChannelCredentials credentials = settings.certificate()
                .map(certificate -> TlsChannelCredentials.newBuilder()
                        .trustManager(certificate.trust().getTrustManagers())
                        .build())
                .orElseGet(InsecureChannelCredentials::create);
        this.channels = settings.nodes().stream()
                .map(node -> new InetSocketAddress(
                        InetAddresses.forString(ScratchSettings.HOST),
                        node.self().grpcPort()))
                .map(address -> NettyChannelBuilder.forAddress(address, credentials)
                        .directExecutor()
                        .disableRetry()
                        .build())
                .toList();
    }

    void createResources() {
        if (settings.needsKeys()) {
            admin().createAccessKey(CreateAccessKeyRequest.newBuilder()
                    .setName(settings.name())
                    .setKeyId(settings.userKeyId())
                    .setSecret(settings.secret())
                    .addActions("*")
                    .addResources("*")
                    .build());
        }
        for (String queue : resources.queues()) {
            CreateQueueRequest.Builder request = CreateQueueRequest.newBuilder().setQueueName(queue);
            if (queue.equals(resources.fifoQueue())) {
                request.putAttributes("FifoQueue", "true");
            }
            if (queue.equals(resources.subscribedQueue())) {
                request.putAttributes("Policy", resources.subscriberPolicy());
            }
            queues(0).createQueue(request.build());
        }
        topics(0)
                .createTopic(
                        CreateTopicRequest.newBuilder().setName(settings.name()).build());
        topics(0)
                .subscribe(SubscribeRequest.newBuilder()
                        .setTopicArn(resources.topicArn())
                        .setProtocol("sqs")
                        .setEndpoint(resources.subscribedQueueArn())
                        .putAttributes("RawMessageDelivery", "true")
                        .build());
        streams(0)
                .createStream(CreateStreamRequest.newBuilder()
                        .setStreamName(resources.stream())
                        .setShardCount(1)
                        .build());
    }

    /** Sends, receives and deletes, on the standard and the FIFO queue in turn. */
    void useQueues(int round) {
        boolean fifo = round / channels.size() % 2 == 1;
        String queue = fifo ? resources.fifoQueue() : resources.standardQueue();
        SendMessageRequest.Builder single = SendMessageRequest.newBuilder()
                .setQueueUrl(queue)
                .setMessageBody(BODY)
                .setRequestId(requestId());
        if (fifo) {
            single.setMessageGroupId("single").setMessageDeduplicationId(requestId());
        }
        queues(round).sendMessage(single.build());
        sendBatch(round, queue, BATCH - 1, fifo);
        receiveAndDelete(round, queue);
    }

    /** Opens a stream, and sends a batch for each delivery that it waits for. */
    void consume(int round) throws StatusException, InterruptedException {
        BlockingClientCall<ConsumeRequest, ConsumeResponse> stream =
                limited(QueueServiceGrpc.newBlockingV2Stub(asUser(round))).consume();
        try {
            stream.write(ConsumeRequest.newBuilder()
                    .setStart(ConsumeStart.newBuilder()
                            .setQueueUrl(resources.consumedQueue())
                            .addMessageSystemAttributeNames("All")
                            .addMessageAttributeNames("All")
                            .setCredit(BATCH))
                    .build());
            for (int delivery = 0; delivery < DELIVERIES_PER_STREAM; delivery++) {
                sendBatch(round, resources.consumedQueue(), 1 + delivery, false);
                acknowledge(
                        stream, next(stream, ConsumeResponse.StepCase.MESSAGES).getMessages());
            }
        } finally {
            stream.cancel("the round is over", null);
        }
    }

    /** Publishes, and empties the queue that subscribes. */
    void useTopic(int round) {
        topics(round)
                .publish(PublishRequest.newBuilder()
                        .setTopicArn(resources.topicArn())
                        .setMessage(BODY)
                        .setRequestId(requestId())
                        .build());
        PublishBatchRequest.Builder batch = PublishBatchRequest.newBuilder()
                .setTopicArn(resources.topicArn())
                .setRequestId(requestId());
        for (int entry = 0; entry < BATCH / 2; entry++) {
            batch.addPublishBatchRequestEntriesBuilder()
                    .setId(Integer.toString(entry))
                    .setMessage(BODY);
        }
        topics(round).publishBatch(batch.build());
        receiveAndDelete(round, resources.subscribedQueue());
    }

    /** Puts and reads records, packed and one by one in turn. */
    void useStream(int round) {
        boolean packed = round / channels.size() % 2 == 1;
        if (shardIterator.isEmpty()) {
            shardIterator = streams(round)
                    .getShardIterator(GetShardIteratorRequest.newBuilder()
                            .setStreamName(resources.stream())
                            .setShardId(ScratchResources.SHARD)
                            .setShardIteratorType("LATEST")
                            .build())
                    .getShardIterator();
        }
        PutRecordsRequest.Builder put =
                PutRecordsRequest.newBuilder().setStreamName(resources.stream()).setRequestId(requestId());
        PackedRecords.Builder records = PackedRecords.newBuilder();
        ByteString data = ByteString.copyFromUtf8(BODY);
        for (int record = 0; record < BATCH; record++) {
            put.addRecordsBuilder().setPartitionKey("key-" + record).setData(data);
            records.addRecordsBuilder().setPartitionKey("key-" + record).setData(data);
        }
        if (packed) {
            put.clearRecords().setPackedRecords(records.build().toByteString());
        }
        streams(round).putRecords(put.build());
        shardIterator = streams(round)
                .getRecords(GetRecordsRequest.newBuilder()
                        .setShardIterator(shardIterator)
                        .setPacked(packed)
                        .setWaitMillis(100)
                        .build())
                .getNextShardIterator();
    }

    /** The real node takes leaderships over right after its warm-up. */
    void transferLeadership(int round) {
        admin().transferLeader(TransferLeaderRequest.newBuilder()
                .setTabletId(DATA_TABLET)
                .setNodeId(settings.member(round).id().value())
                .build());
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
    }

    private void sendBatch(int round, String queue, int messages, boolean fifo) {
        SendMessageBatchRequest.Builder batch =
                SendMessageBatchRequest.newBuilder().setQueueUrl(queue).setRequestId(requestId());
        for (int number = 0; number < messages; number++) {
            SendMessageBatchRequestEntry.Builder entry =
                    batch.addEntriesBuilder().setId(Integer.toString(number)).setMessageBody(BODY);
            if (fifo) {
                entry.setMessageGroupId("group-" + number % 3).setMessageDeduplicationId(requestId());
            }
            if (number % 2 == 1) {
                entry.putMessageAttributes(
                        "kind",
                        MessageAttributeValue.newBuilder()
                                .setDataType("String")
                                .setStringValue("warm-up")
                                .build());
            }
        }
        queues(round).sendMessageBatch(batch.build());
    }

    private void receiveAndDelete(int round, String queue) {
        List<Message> messages = queues(round)
                .receiveMessage(ReceiveMessageRequest.newBuilder()
                        .setQueueUrl(queue)
                        .setMaxNumberOfMessages(BATCH)
                        .setWaitTimeSeconds(1)
                        .addMessageSystemAttributeNames("All")
                        .addMessageAttributeNames("All")
                        .setRequestId(requestId())
                        .build())
                .getMessagesList();
        DeleteMessageBatchRequest.Builder batch =
                DeleteMessageBatchRequest.newBuilder().setQueueUrl(queue).setRequestId(requestId());
        for (Message message : messages) {
            String id = Integer.toString(batch.getEntriesCount());
            batch.addEntriesBuilder().setId(id).setReceiptHandle(message.getReceiptHandle());
        }
        if (!messages.isEmpty()) {
            queues(round).deleteMessageBatch(batch.build());
        }
    }

    private static void acknowledge(BlockingClientCall<ConsumeRequest, ConsumeResponse> stream, ConsumeMessages pushed)
            throws StatusException, InterruptedException {
        ConsumeAcknowledge.Builder receipts = ConsumeAcknowledge.newBuilder().setTag(1);
        pushed.getMessagesList().forEach(message -> receipts.addReceiptHandles(message.getReceiptHandle()));
        stream.write(ConsumeRequest.newBuilder().setAcknowledge(receipts).build());
        stream.write(ConsumeRequest.newBuilder()
                .setCredit(ConsumeCredit.newBuilder().setMessages(pushed.getMessagesCount()))
                .build());
    }

    private static ConsumeResponse next(
            BlockingClientCall<ConsumeRequest, ConsumeResponse> stream, ConsumeResponse.StepCase wanted)
            throws StatusException, InterruptedException {
        while (true) {
            ConsumeResponse response = Objects.requireNonNull(stream.read(), "the stream has ended");
            if (response.getStepCase() == wanted) {
                return response;
            }
        }
    }

    private String requestId() {
        return settings.name() + "-" + requests.incrementAndGet();
    }

    private AdminServiceGrpc.AdminServiceBlockingStub admin() {
        return limited(AdminServiceGrpc.newBlockingStub(withKey(channels.get(0), settings.name())));
    }

    private QueueServiceGrpc.QueueServiceBlockingStub queues(int round) {
        return limited(QueueServiceGrpc.newBlockingStub(asUser(round)));
    }

    private TopicServiceGrpc.TopicServiceBlockingStub topics(int round) {
        return limited(TopicServiceGrpc.newBlockingStub(asUser(round)));
    }

    private StreamServiceGrpc.StreamServiceBlockingStub streams(int round) {
        return limited(StreamServiceGrpc.newBlockingStub(asUser(round)));
    }

    private Channel asUser(int round) {
        return withKey(channels.get(round % channels.size()), settings.userKeyId());
    }

    private Channel withKey(Channel channel, String keyId) {
        Metadata headers = new Metadata();
        headers.put(AUTHORIZATION, "Bearer " + keyId + ":" + settings.secret());
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static <S extends AbstractStub<S>> S limited(S stub) {
        return stub.withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS);
    }
}
