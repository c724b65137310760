package io.sluice.cluster.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.CreateStreamQueueRequest;
import io.sluice.api.v1.ListStreamQueuesRequest;
import io.sluice.api.v1.QueueRecord;
import io.sluice.api.v1.ReceiveQueueRecordsRequest;
import io.sluice.api.v1.SettleQueueRecordsRequest;
import io.sluice.api.v1.StreamQueueServiceGrpc;
import io.sluice.client.ClientConfig;
import io.sluice.client.SluiceClient;
import io.sluice.client.Transports;
import io.sluice.client.transport.CallSpec;
import io.sluice.client.transport.Transport;
import java.time.Duration;
import java.util.List;

/** A queue on a stream, used over gRPC with failover. */
public final class StreamQueue implements AutoCloseable {
    private static final CallSpec CALL =
            new CallSpec("", Cluster.HEALTHY_WITHIN.multipliedBy(2), Duration.ofSeconds(1));

    private final Transport transport;
    private final String arn;

    /** Creates it under the stream's name, from the oldest record and without dead letters. */
    public StreamQueue(Cluster cluster, SluiceClient client, String stream) {
        this.transport = connect(cluster);
        client.streams().setOnDemand(stream, true);
        var request =
                CreateStreamQueueRequest.newBuilder().setQueueName(stream).setRequestId(transport.nextRequestId());
        request.addStreamConfigurationListBuilder()
                .setStreamArn(client.streams().describe(stream).arn())
                .getStartingPositionBuilder()
                .setType("TRIM_HORIZON");
        request.getQueueAttributesBuilder()
                .setVisibilityTimeoutSeconds(5)
                .getDeadLetterConfigurationBuilder()
                .setTargetType("NONE");
        this.arn = transport
                .call(StreamQueueServiceGrpc.getCreateQueueMethod(), request.build(), CALL)
                .join()
                .getQueueDescription()
                .getQueueArn();
    }

    private StreamQueue(Transport transport, String arn) {
        this.transport = transport;
        this.arn = arn;
    }

    /** Opens a queue that exists. */
    public static StreamQueue open(Cluster cluster, String name) {
        Transport transport = connect(cluster);
        return transport
                .call(StreamQueueServiceGrpc.getListQueuesMethod(), ListStreamQueuesRequest.getDefaultInstance(), CALL)
                .join()
                .getQueueSummariesList()
                .stream()
                .filter(queue -> queue.getQueueName().equals(name))
                .map(queue -> new StreamQueue(transport, queue.getQueueArn()))
                .findFirst()
                .orElseThrow();
    }

    private static Transport connect(Cluster cluster) {
        ClientConfig config = ClientConfig.of(
                cluster.endpoints().stream().map(Endpoint::address).toList());
        return Transports.open(config, config.addresses());
    }

    /** Receives once, acknowledges nothing, and returns the data. */
    public List<String> lease() {
        return data(receive());
    }

    /** Receives once, acknowledges, and returns the data. */
    public List<String> take() {
        List<QueueRecord> records = receive();
        if (!records.isEmpty()) {
            var settle = SettleQueueRecordsRequest.newBuilder().setQueueArn(arn);
            records.forEach(record -> settle.addEntriesBuilder().setReceiptHandle(record.getReceiptHandle()));
            assertThat(transport
                            .call(StreamQueueServiceGrpc.getAcknowledgeQueueRecordsMethod(), settle.build(), CALL)
                            .join()
                            .getFailedList())
                    .isEmpty();
        }
        return data(records);
    }

    private List<QueueRecord> receive() {
        var receive = ReceiveQueueRecordsRequest.newBuilder()
                .setQueueArn(arn)
                .setWaitTimeSeconds(1)
                .setRequestId(transport.nextRequestId());
        return transport
                .call(StreamQueueServiceGrpc.getReceiveQueueRecordsMethod(), receive.build(), CALL)
                .join()
                .getQueueRecordsList();
    }

    private static List<String> data(List<QueueRecord> records) {
        return records.stream().map(record -> record.getData().toStringUtf8()).toList();
    }

    @Override
    public void close() {
        transport.close();
    }
}
