package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Topics;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;

/** Queues with {@code Extensions}, through AWS's SDKs. */
@Tag("tools")
@Timeout(600)
final class QueueExtensionsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private final Cluster cluster = CLUSTER.get();
    private final String endpoint = cluster.httpAddress(cluster.node(1));
    private final SluiceClient client = cluster.client();

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void theJavaSdkAcceptsTheDigestsAndItsMessageIdCancelsALongDelay() {
        String url = cluster.createQueue("extended-java", Map.of("Extensions", "true"));
        Map<String, MessageAttributeValue> attributes = new TreeMap<>();
        Stream.concat(
                        IntStream.range(0, 10).mapToObj(number -> "a" + number),
                        Stream.of("traceparent", "sluice.priority"))
                .forEach(name -> attributes.put(name, attribute("7")));
        try (SqsClient sqs = JavaSdk.sync(endpoint)) {
            String late = sqs.sendMessage(
                            send -> send.queueUrl(url).messageBody("late").delaySeconds(86_400))
                    .messageId();
            attributes.put(
                    "sluice.deliverAt", attribute(Instant.now().plusSeconds(2).toString()));
            sqs.sendMessage(send -> send.queueUrl(url).messageBody("soon").messageAttributes(attributes));

            var received = Awaitility.await()
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .until(
                            () -> sqs.receiveMessage(receive -> receive.queueUrl(url)
                                            .messageAttributeNames("All")
                                            .waitTimeSeconds(5))
                                    .messages(),
                            messages -> !messages.isEmpty());

            assertThat(received)
                    .singleElement()
                    .satisfies(
                            message -> assertThat(message.messageAttributes()).isEqualTo(attributes));
            Operator operator = new Operator(cluster);
            assertThat(operator.run("schedule list extended-java")).contains(late);
            operator.run("schedule cancel extended-java " + late);
        }
    }

    @Test
    void theJavaScriptSdkSendsOnceByAKey() {
        String url = cluster.createQueue("extended-javascript", Map.of("Extensions", "true"));

        assertThat(Tools.output(Tools.command(
                        endpoint, Map.of(), "node", ForeignClient.root().resolve("src/test/node/extensions.mjs"), url)))
                .contains("received once.");
    }

    @Test
    void theRecipeProcessesEachMessageOnceThoughItIsKilledTwentyTimes() throws IOException, InterruptedException {
        String input = cluster.createQueue("once-input", Map.of("VisibilityTimeout", "2"));
        String output = cluster.createQueue("once-output", Map.of("Extensions", "true"));
        for (int batch = 0; batch < 1_000; batch++) {
            String prefix = "m" + batch + "-";
            var unused = client.queues()
                    .sendBatch(
                            input,
                            IntStream.range(0, 10)
                                    .mapToObj(number -> OutgoingMessage.of(prefix + number))
                                    .toList());
        }

        for (int kills = 1; kills <= 21; kills++) {
            Process worker = Tools.command(
                            endpoint,
                            Map.of("PYTHONPATH", ForeignClient.root() + "/target/python"),
                            "python3",
                            Tools.EXAMPLES.resolve("process_once.py"),
                            input,
                            output)
                    .start();
            try {
                int goal = 400 * kills;
                boolean last = kills > 20;
                Awaitility.await()
                        .atMost(Cluster.HEALTHY_WITHIN)
                        .pollInterval(Duration.ofMillis(20))
                        .until(() -> last ? Topics.depth(client, input) == 0 : Topics.depth(client, output) >= goal);
            } finally {
                worker.destroyForcibly().waitFor();
            }
        }

        assertThat(Topics.drain(client, output))
                .hasSize(10_000)
                .extracting(ReceivedMessage::body)
                .doesNotHaveDuplicates();
    }

    private static MessageAttributeValue attribute(String text) {
        return MessageAttributeValue.builder()
                .dataType("String")
                .stringValue(text)
                .build();
    }
}
