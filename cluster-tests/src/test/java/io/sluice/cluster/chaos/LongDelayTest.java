package io.sluice.cluster.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.SendMessageRequest;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Topics;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A delay of a day, on nodes whose clocks are set ahead between their starts. */
@Tag("chaos")
final class LongDelayTest {
    private static final int MESSAGES = 100;

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.ofThree();

    private final Cluster cluster = CLUSTER.get();

    @Test
    @Timeout(400)
    void noMessageComesEarlyAndAllComeAfterTheDay() {
        String queue = cluster.createQueue("tomorrow", Map.of("Extensions", "true"));
        try (SluiceClient client = cluster.client()) {
            for (int number = 0; number < MESSAGES; number++) {
                var unused = cluster.endpoints()
                        .get(number % 3)
                        .queues()
                        .sendMessage(SendMessageRequest.newBuilder()
                                .setQueueUrl(queue)
                                .setMessageBody("m" + number)
                                .setDelaySeconds(86_400)
                                .build());
            }

            restartWithClocks("+1430m");
            Awaitility.await()
                    .during(Duration.ofSeconds(5))
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .until(() -> Topics.drain(client, queue).isEmpty());

            restartWithClocks("+1441m");
            Set<String> bodies = new HashSet<>();
            Awaitility.await().atMost(Cluster.HEALTHY_WITHIN).untilAsserted(() -> {
                Topics.drain(client, queue).forEach(message -> bodies.add(message.body()));
                assertThat(bodies).hasSize(MESSAGES);
            });
        }
    }

    private void restartWithClocks(String offset) {
        cluster.nodes().forEach(NodeProcess::kill);
        for (NodeProcess node : cluster.nodes()) {
            node.fakeWallClock("FAKETIME", offset);
            node.start();
        }
        cluster.awaitLed();
    }
}
