package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.fault.Outage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.batchmanager.SqsAsyncBatchManager;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;

/**
 * AWS's SDK for Java against a cluster of which a node dies and comes back. The SDK knows one endpoint, a node that
 * lives; whatever it is told meanwhile its own retries have to get over.
 */
final class AwsSdkChecks {
    static final String CORNERS = "\r\n\t\"q\" & <t> '\u00e4\u20ac\ud7ff\ue000\ufffd\ud83d\ude00\udbff\udfff";

    private static final int MESSAGES = 400;
    private static final int BATCH = 10;
    private static final Duration TIME_MAX = Duration.ofSeconds(90);

    private AwsSdkChecks() {}

    static void syncClient(Outage outage) throws Exception {

        try (SqsClient client = JavaSdk.sync(JavaSdk.living(outage).get(0))) {
            String url = client.createQueue(q -> q.queueName("sdk-sync")).queueUrl();
            Set<String> sent = new HashSet<>();
            for (int i = 0; i < MESSAGES; i++) {
                if (i == MESSAGES / 2) {
                    outage.begin();
                }
                String body = i + CORNERS;
                client.sendMessage(m -> m.queueUrl(url).messageBody(body).messageAttributes(attributes()));
                sent.add(body);
            }
            outage.victim().start();

            List<String> received = receiveAll(client, url);

            assertThat(received).as("each once, for retries repeat their names").hasSize(MESSAGES);
            assertThat(new HashSet<>(received)).isEqualTo(sent);
        }
    }

    private static List<String> receiveAll(SqsClient client, String url) {
        List<String> received = new ArrayList<>();
        Instant end = Instant.now().plus(TIME_MAX);
        while (received.size() < MESSAGES && Instant.now().isBefore(end)) {
            List<Message> messages = client.receiveMessage(r -> r.queueUrl(url)
                            .maxNumberOfMessages(BATCH)
                            .waitTimeSeconds(2)
                            .messageSystemAttributeNames(MessageSystemAttributeName.ALL)
                            .messageAttributeNames("All"))
                    .messages();
            for (Message message : messages) {
                assertThat(message.messageAttributes()).isEqualTo(attributes());
                received.add(message.body());
                client.deleteMessage(d -> d.queueUrl(url).receiptHandle(message.receiptHandle()));
            }
        }
        return received;
    }

    static void batchManager(Outage outage) throws Exception {

        try (SqsAsyncClient client = JavaSdk.async(JavaSdk.living(outage).get(0));
                SqsAsyncBatchManager batches = client.batchManager()) {
            String url =
                    client.createQueue(q -> q.queueName("sdk-batches")).join().queueUrl();
            List<CompletableFuture<?>> sending = new ArrayList<>();
            outage.begin(() -> IntStream.range(0, MESSAGES)
                    .forEach(i ->
                            sending.add(batches.sendMessage(m -> m.queueUrl(url).messageBody("b" + i)))));
            CompletableFuture.allOf(sending.toArray(CompletableFuture[]::new)).join();
            outage.victim().start();

            Set<String> received = new HashSet<>();
            Instant end = Instant.now().plus(TIME_MAX);
            while (received.size() < MESSAGES && Instant.now().isBefore(end)) {
                List<CompletableFuture<?>> deleting = new ArrayList<>();
                for (Message message :
                        batches.receiveMessage(r -> r.queueUrl(url)).join().messages()) {
                    received.add(message.body());
                    deleting.add(batches.deleteMessage(d -> d.queueUrl(url).receiptHandle(message.receiptHandle())));
                }
                CompletableFuture.allOf(deleting.toArray(CompletableFuture[]::new))
                        .join();
            }

            assertThat(received).hasSize(MESSAGES);
        }
    }

    private static Map<String, MessageAttributeValue> attributes() {
        byte[] bytes = CORNERS.getBytes(StandardCharsets.UTF_16);
        return Map.of(
                "text",
                MessageAttributeValue.builder()
                        .dataType("String.of.Unicode")
                        .stringValue(CORNERS)
                        .build(),
                "bytes",
                MessageAttributeValue.builder()
                        .dataType("Binary")
                        .binaryValue(SdkBytes.fromByteArray(bytes))
                        .build());
    }
}
