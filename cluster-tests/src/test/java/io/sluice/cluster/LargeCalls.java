package io.sluice.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.sluice.api.v1.BrowseMessagesRequest;
import io.sluice.api.v1.ConsumeRequest;
import io.sluice.api.v1.ConsumeStart;
import io.sluice.api.v1.DeleteTableRequest;
import io.sluice.api.v1.GetRecordsRequest;
import io.sluice.api.v1.GetShardIteratorRequest;
import io.sluice.api.v1.ItemServiceGrpc;
import io.sluice.api.v1.ItemValue;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.PublishBatchRequest;
import io.sluice.api.v1.PublishRequest;
import io.sluice.api.v1.PutRecordsRequest;
import io.sluice.api.v1.PutRecordsRequestEntry;
import io.sluice.api.v1.PutRecordsResponse;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.ReadItemsRequest;
import io.sluice.api.v1.ScheduleMessageRequest;
import io.sluice.api.v1.SendMessageBatchRequest;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.TopicServiceGrpc;
import io.sluice.api.v1.TransactWriteItemsRequest;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamReader;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Refusal;
import io.sluice.cluster.harness.Requests;
import io.sluice.cluster.harness.StopSignal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Calls of the largest legal size and beyond, to a queue, a topic and a stream. Remembers what was acknowledged. */
final class LargeCalls {
    private static final Duration DEADLINE = Duration.ofSeconds(20);
    private static final Duration SLOW_CALLER_STALLS = Duration.ofSeconds(5);
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(1);
    private static final Duration ARRIVES_WITHIN = Duration.ofMinutes(3);
    private static final int RESPONSE_BYTES_MAX = 16 << 20;
    private static final int ID_CHARS = 36;
    private static final String MEBIBYTE = "x".repeat(1 << 20);
    private static final ByteString RECORD = ByteString.copyFromUtf8(MEBIBYTE.substring(ID_CHARS));
    private static final Set<Status.Code> RETRYABLE =
            Set.of(Status.Code.RESOURCE_EXHAUSTED, Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Cluster cluster;
    private final SluiceClient client;
    private final String name;
    private final String queueUrl;
    private final String topicArn;
    private final Set<String> sent = ConcurrentHashMap.newKeySet();
    private final Set<String> received = ConcurrentHashMap.newKeySet();
    private final Set<String> put = ConcurrentHashMap.newKeySet();

    LargeCalls(Cluster cluster, SluiceClient client, String name) {
        this.cluster = cluster;
        this.client = client;
        this.name = name;
        this.queueUrl = cluster.createQueue(name, Map.of("VisibilityTimeout", "10"));
        this.topicArn = client.topics().createTopic(name);
        client.topics().subscribe(name, name, Map.of("RawMessageDelivery", "true"));
        client.streams().createStream(name, 1);
        Requests.createTable(cluster.endpoints().get(0), name);
    }

    /** Fails at an answer that a caller could not act on. */
    void makeUntil(StopSignal stop, Random random) {
        while (!stop.isGiven()) {
            NodeProcess node =
                    cluster.nodes().get(random.nextInt(cluster.nodes().size()));
            Endpoint endpoint = cluster.endpoint(node);
            String id = new UUID(random.nextLong(), random.nextLong()).toString();
            try {
                switch (random.nextInt(24)) {
                    case 0, 1, 2, 3 -> send(endpoint, id);
                    case 4, 5, 6 -> receiveAndDelete(endpoint);
                    case 7, 8 -> publish(endpoint, id);
                    case 9 -> putNine(endpoint, id);
                    case 10, 11 -> read(endpoint);
                    case 12 -> putTooMany(endpoint);
                    case 13 -> stall(node, "SendMessage", "{", 15 << 20, stop);
                    case 14 -> sendBatch(endpoint, id);
                    case 15 -> publishBatch(endpoint, id);
                    case 16 -> browse(endpoint);
                    case 17 -> schedule(endpoint, id);
                    case 18 -> writeAndScanItems(endpoint);
                    case 19 -> consumeWithoutReading(node, stop);
                    case 20, 21 -> sendOverHttp(node, id);
                    default -> receiveWithoutReading(node, stop);
                }
            } catch (StatusRuntimeException refused) {
                assertThat(refused.getStatus().getCode()).as("%s", refused).isIn(RETRYABLE);
                stop.within(AFTER_REFUSAL);
            }
        }
    }

    private void send(Endpoint endpoint, String id) {
        var unused = endpoint.queues(DEADLINE)
                .sendMessage(SendMessageRequest.newBuilder()
                        .setQueueUrl(queueUrl)
                        .setMessageBody(id + MEBIBYTE.substring(ID_CHARS))
                        .build());
        sent.add(id);
    }

    private void sendBatch(Endpoint endpoint, String id) {
        SendMessageBatchRequest.Builder request =
                SendMessageBatchRequest.newBuilder().setQueueUrl(queueUrl);
        tenIds(id)
                .forEach(one ->
                        request.addEntriesBuilder().setId(one).setMessageBody(body(one, MEBIBYTE.length() / 10)));
        endpoint.queues(DEADLINE)
                .sendMessageBatch(request.build())
                .getSuccessfulList()
                .forEach(entry -> sent.add(entry.getId()));
    }

    private void publishBatch(Endpoint endpoint, String id) {
        PublishBatchRequest.Builder request = PublishBatchRequest.newBuilder().setTopicArn(topicArn);
        tenIds(id)
                .forEach(one -> request.addPublishBatchRequestEntriesBuilder()
                        .setId(one)
                        .setMessage(body(one, (256 << 10) / 10)));
        TopicServiceGrpc.newBlockingStub(endpoint.channel())
                .withDeadlineAfter(DEADLINE)
                .publishBatch(request.build())
                .getSuccessfulList()
                .forEach(entry -> sent.add(entry.getId()));
    }

    private static Stream<String> tenIds(String id) {
        return IntStream.range(0, 10).mapToObj(number -> number + id.substring(1));
    }

    private static String body(String id, int chars) {
        return id + MEBIBYTE.substring(ID_CHARS, chars);
    }

    private void sendOverHttp(NodeProcess node, String id) {
        String head = "Action=SendMessage&QueueUrl=" + name + "&MessageBody=" + id;
        int status = http.sendAsync(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.httpPort()))
                                .header("Content-Type", "application/x-www-form-urlencoded")
                                .timeout(DEADLINE)
                                .POST(HttpRequest.BodyPublishers.concat(
                                        HttpRequest.BodyPublishers.ofString(head),
                                        HttpRequest.BodyPublishers.ofInputStream(RECORD::newInput)))
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .thenApply(HttpResponse::statusCode)
                .exceptionally(unanswered -> 0)
                .join();
        assertThat(status).isNotEqualTo(500);
        if (status == 200) {
            sent.add(id);
        }
    }

    private void browse(Endpoint endpoint) {
        var unused = endpoint.queues(DEADLINE)
                .withMaxInboundMessageSize(RESPONSE_BYTES_MAX)
                .browseMessages(
                        BrowseMessagesRequest.newBuilder().setQueueUrl(queueUrl).build());
    }

    private void schedule(Endpoint endpoint, String id) {
        var unused = endpoint.queues(DEADLINE)
                .scheduleMessage(ScheduleMessageRequest.newBuilder()
                        .setQueueUrl(queueUrl)
                        .setMessageBody(body(id, MEBIBYTE.length()))
                        .setAtTimestamp(System.currentTimeMillis() + 1_000)
                        .build());
        sent.add(id);
    }

    private void writeAndScanItems(Endpoint endpoint) {
        TransactWriteItemsRequest.Builder request = TransactWriteItemsRequest.newBuilder();
        ItemValue wide =
                ItemValue.newBuilder().setSBytes(RECORD.substring(0, 63 << 10)).build();
        for (int key = 0; key < 14; key++) {
            request.addTransactItemsBuilder()
                    .getPutBuilder()
                    .setTableName(name)
                    .getItemBuilder()
                    .putAttributes("k", ItemValue.newBuilder().setS("k" + key).build())
                    .putAttributes("wide", wide);
        }
        var items = ItemServiceGrpc.newBlockingStub(endpoint.channel()).withDeadlineAfter(DEADLINE);
        var unused = items.transactWriteItems(request.build());
        assertThat(items.scan(ReadItemsRequest.newBuilder().setTableName(name).build())
                        .getCount())
                .isPositive();
    }

    /** On a connection of its own, whose window it fills. */
    private void consumeWithoutReading(NodeProcess node, StopSignal stop) {
        try (Endpoint own = new Endpoint(node.id(), node.grpcPort())) {
            var call = own.channel().newCall(QueueServiceGrpc.getConsumeMethod(), CallOptions.DEFAULT);
            call.start(new ClientCall.Listener<>() {}, new Metadata());
            call.sendMessage(ConsumeRequest.newBuilder()
                    .setStart(ConsumeStart.newBuilder().setQueueUrl(queueUrl).setCredit(100))
                    .build());
            stop.within(SLOW_CALLER_STALLS);
            call.cancel("the caller has gone", null);
        }
    }

    private void receiveAndDelete(Endpoint endpoint) {
        List<Message> messages = endpoint.queues(DEADLINE)
                .withMaxInboundMessageSize(RESPONSE_BYTES_MAX)
                .receiveMessage(Requests.receive(queueUrl, 1)
                        .setMaxNumberOfMessages(10)
                        .setVisibilityTimeout(10)
                        .build())
                .getMessagesList();
        for (Message message : messages) {
            received.add(message.getBody().substring(0, ID_CHARS));
            Requests.delete(endpoint, queueUrl, message.getReceiptHandle());
        }
    }

    private void publish(Endpoint endpoint, String id) {
        var unused = TopicServiceGrpc.newBlockingStub(endpoint.channel())
                .withDeadlineAfter(DEADLINE)
                .publish(PublishRequest.newBuilder()
                        .setTopicArn(topicArn)
                        .setMessage(id + MEBIBYTE.substring(0, (256 << 10) - ID_CHARS))
                        .build());
        sent.add(id);
    }

    private void putNine(Endpoint endpoint, String id) {
        PutRecordsRequest.Builder request = PutRecordsRequest.newBuilder().setStreamName(name);
        for (int i = 0; i < 9; i++) {
            request.addRecordsBuilder().setPartitionKey(i + id.substring(1)).setData(RECORD);
        }
        PutRecordsResponse response = streams(endpoint).putRecords(request.build());
        for (int i = 0; i < response.getRecordsCount(); i++) {
            if (response.getRecords(i).getErrorCode().isEmpty()) {
                put.add(request.getRecords(i).getPartitionKey());
            }
        }
    }

    private void read(Endpoint endpoint) {
        String iterator = streams(endpoint)
                .getShardIterator(GetShardIteratorRequest.newBuilder()
                        .setStreamName(name)
                        .setShardId("shardId-000000000000")
                        .setShardIteratorType("TRIM_HORIZON")
                        .build())
                .getShardIterator();
        var unused = streams(endpoint)
                .getRecords(GetRecordsRequest.newBuilder()
                        .setShardIterator(iterator)
                        .build());
    }

    private void putTooMany(Endpoint endpoint) {
        Refusal refusal = Refusal.of(() -> {
            var unused = streams(endpoint).putRecords(TooManyRecords.REQUEST);
        });
        assertThat(refusal.status())
                .as("%s", refusal)
                .matches(code -> code == Status.Code.INVALID_ARGUMENT || RETRYABLE.contains(code));
    }

    /** Made at first use. */
    private static final class TooManyRecords {
        static final PutRecordsRequest REQUEST = PutRecordsRequest.newBuilder()
                .addAllRecords(Collections.nCopies(
                        1_000_000,
                        PutRecordsRequestEntry.newBuilder()
                                .setPartitionKey("0123456789")
                                .build()))
                .build();
    }

    private void receiveWithoutReading(NodeProcess node, StopSignal stop) {
        String body = "{\"QueueUrl\":\"" + queueUrl + "\",\"MaxNumberOfMessages\":10}";
        stall(node, "ReceiveMessage", body, body.length(), stop);
    }

    /** Writes the beginning of a call of so many bytes over HTTP, and reads nothing. */
    private static void stall(NodeProcess node, String operation, String body, int bytes, StopSignal stop) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.httpPort())) {
            String head = "POST / HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/x-amz-json-1.0\r\n"
                    + "X-Amz-Target: AmazonSQS." + operation + "\r\nContent-Length: " + bytes + "\r\n\r\n";
            socket.getOutputStream().write((head + body).getBytes(UTF_8));
            stop.within(SLOW_CALLER_STALLS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static StreamServiceGrpc.StreamServiceBlockingStub streams(Endpoint endpoint) {
        return StreamServiceGrpc.newBlockingStub(endpoint.channel())
                .withDeadlineAfter(DEADLINE)
                .withMaxInboundMessageSize(RESPONSE_BYTES_MAX);
    }

    /** Reads everything, and deletes the resources. */
    void assertNothingIsLost() {
        System.out.println(sent.size() + " messages and " + put.size() + " records were acknowledged");
        assertThat(sent).isNotEmpty();
        await("every acknowledged message")
                .atMost(ARRIVES_WITHIN)
                .pollInterval(Duration.ofMillis(1))
                .ignoreExceptionsInstanceOf(StatusRuntimeException.class)
                .until(() -> {
                    receiveAndDelete(cluster.endpoints().get(0));
                    return received.containsAll(sent);
                });
        StreamReader reader = client.streams().read(name, StartPosition.oldest());
        await("every acknowledged record")
                .atMost(ARRIVES_WITHIN)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    reader.poll(100).forEach(record -> put.remove(record.partitionKey()));
                    return put.isEmpty();
                });
        client.topics().deleteTopic(name);
        client.queues().deleteQueue(name);
        client.streams().deleteStream(name);
        var unused = ItemServiceGrpc.newBlockingStub(cluster.endpoints().get(0).channel())
                .deleteTable(DeleteTableRequest.newBuilder().setTableName(name).build());
    }
}
