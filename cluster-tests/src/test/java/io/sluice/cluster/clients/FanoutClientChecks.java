package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.client.AccessCredentials;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.fault.Outage;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.kinesis.KinesisAsyncClient;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.kinesis.model.SubscribeToShardEvent;
import software.amazon.awssdk.services.kinesis.model.SubscribeToShardRequest;
import software.amazon.awssdk.services.kinesis.model.SubscribeToShardResponseHandler;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Stock clients use a topic and a stream while the node that they call dies. */
final class FanoutClientChecks {
    private static final AccessCredentials ANY = new AccessCredentials("any", "any");

    private final Outage outage;
    private final Cluster cluster;
    private final String first;
    private final String second;

    FanoutClientChecks(Outage outage) {
        this.outage = outage;
        this.cluster = outage.cluster();
        this.first = cluster.httpAddress(outage.victim());
        this.second = cluster.httpAddress(outage.survivor());
    }

    /** The SDK speaks CBOR to Kinesis, and its asynchronous client HTTP/2. It checks the MD5 of each message. */
    void javaSdk() {
        String name = "java-fanout";
        Instant began = Instant.now().minusSeconds(5);
        String url = cluster.createQueue(name, Map.of());
        SdkBytes binary = SdkBytes.fromByteArray(new byte[] {0, -1, -128});
        try (SnsClient sns = JavaSdk.sync(SnsClient.builder(), first);
                KinesisClient kinesis = JavaSdk.sync(KinesisClient.builder(), first);
                SnsClient laterSns = JavaSdk.sync(SnsClient.builder(), second);
                KinesisAsyncClient later = JavaSdk.build(KinesisAsyncClient.builder(), second);
                SqsClient sqs = JavaSdk.sync(second)) {
            String topic = sns.createTopic(request -> request.name(name)).topicArn();
            sns.subscribe(request -> request.topicArn(topic).protocol("sqs").endpoint(topic.replace(":sns:", ":sqs:")));
            kinesis.createStream(request -> request.streamName(name).shardCount(1));
            kinesis.waiter().waitUntilStreamExists(request -> request.streamName(name));
            assertThat(sns.getSMSSandboxAccountStatus(request -> {}).isInSandbox())
                    .isFalse();
            assertThat(kinesis.describeLimits().openShardCount()).isPositive();
            sns.publish(request -> request.topicArn(topic).message("before"));
            var put = kinesis.putRecord(
                    request -> request.streamName(name).partitionKey("before").data(binary));
            String iterator = kinesis.getShardIterator(request -> request.streamName(name)
                            .shardId(put.shardId())
                            .shardIteratorType("AT_TIMESTAMP")
                            .timestamp(began))
                    .shardIterator();

            outage.begin();
            laterSns.publish(request -> request.topicArn(topic).message("after"));
            later.putRecord(request ->
                            request.streamName(name).partitionKey("after").data(binary))
                    .join();

            assertThat(later.getRecords(request -> request.shardIterator(iterator))
                            .join()
                            .records())
                    .allMatch(record -> record.data().equals(binary)
                            && record.approximateArrivalTimestamp().isAfter(began))
                    .map(record -> record.partitionKey())
                    .containsExactly("before", "after");
            awaitDelivered(name);
            assertThat(sqs.receiveMessage(request -> request.queueUrl(url).maxNumberOfMessages(10))
                            .messages())
                    .map(message -> new ObjectMapper()
                            .readTree(message.body())
                            .path("Message")
                            .asText())
                    .containsExactly("before", "after");
        }
    }

    void awsCommandLine() throws IOException {
        String arn = "arn:aws:sns:us-east-1:000000000000:cli";
        cluster.createQueue("cli", Map.of());
        aws(first, "sns create-topic --name cli");
        aws(
                first,
                "sns subscribe --topic-arn " + arn + " --protocol sqs --attributes RawMessageDelivery=true"
                        + " --notification-endpoint " + arn.replace(":sns:", ":sqs:"));
        aws(first, "sns publish --topic-arn " + arn + " --message before");
        aws(first, "kinesis create-stream --stream-name cli --shard-count 1");
        aws(first, "kinesis put-record --stream-name cli --partition-key k --data b25l");

        outage.begin();
        aws(second, "sns publish --topic-arn " + arn + " --message after");
        aws(second, "kinesis put-record --stream-name cli --partition-key k --data dHdv");

        String iterator = aws(
                        second,
                        "kinesis get-shard-iterator --stream-name cli --shard-id 0"
                                + " --shard-iterator-type TRIM_HORIZON")
                .path("ShardIterator")
                .asText();
        assertThat(aws(second, "kinesis get-records --shard-iterator " + iterator)
                        .findValuesAsText("Data"))
                .containsExactly("b25l", "dHdv");
        awaitDelivered("cli");
        assertThat(aws(
                                second,
                                "sqs receive-message --max-number-of-messages 10 --queue-url " + second
                                        + "/000000000000/cli")
                        .findValuesAsText("Body"))
                .containsExactly("before", "after");
    }

    void aSubscriberGoesOnAtAnotherNode() throws InterruptedException {
        String name = "java-pushed";
        BlockingQueue<SubscribeToShardEvent> events = new LinkedBlockingQueue<>();
        var handler = SubscribeToShardResponseHandler.builder()
                .subscriber(event -> events.add((SubscribeToShardEvent) event))
                .build();
        try (KinesisAsyncClient dying = JavaSdk.build(KinesisAsyncClient.builder(), first);
                KinesisAsyncClient later = JavaSdk.build(KinesisAsyncClient.builder(), second);
                SluiceClient client = cluster.client()) {
            client.streams().createStream(name, 1);
            client.streams().put(name, OutgoingRecord.of("before", ""));
            String stream = client.streams().describe(name).arn();
            String consumer = dying.registerStreamConsumer(
                            request -> request.streamARN(stream).consumerName("c"))
                    .join()
                    .consumer()
                    .consumerARN();
            var wanted = SubscribeToShardRequest.builder().consumerARN(consumer).shardId("0");
            var broken = dying.subscribeToShard(
                    wanted.startingPosition(start -> start.type("TRIM_HORIZON")).build(), handler);
            SubscribeToShardEvent seen = events.take();
            assertThat(seen.records()).map(record -> record.partitionKey()).containsExactly("before");

            outage.begin();
            assertThatThrownBy(broken::join).isInstanceOf(CompletionException.class);
            client.streams().put(name, OutgoingRecord.of("after", ""));
            later.splitShard(request ->
                            request.streamName(name).shardToSplit("0").newStartingHashKey("9"))
                    .join();
            events.clear();
            wanted.startingPosition(
                    start -> start.type("AFTER_SEQUENCE_NUMBER").sequenceNumber(seen.continuationSequenceNumber()));
            // The first attempt is refused if the broken subscription is younger than five seconds.
            later.subscribeToShard(wanted.build(), handler)
                    .exceptionallyCompose(refused -> later.subscribeToShard(wanted.build(), handler))
                    .join();
            assertThat(events)
                    .flatMap(SubscribeToShardEvent::records)
                    .map(record -> record.partitionKey())
                    .containsExactly("after");
            assertThat(events).flatMap(SubscribeToShardEvent::childShards).hasSize(2);
        }
    }

    private void awaitDelivered(String topic) {
        try (SluiceClient client = cluster.client()) {
            Topics.awaitDelivered(client, topic);
        }
    }

    private static JsonNode aws(String endpoint, String line) throws IOException {
        return new ObjectMapper().readTree(AwsClients.aws(ANY, endpoint, List.of(line.split(" "))));
    }
}
