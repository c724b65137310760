package io.sluice.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.consumer.ConsumerSettings;
import io.sluice.client.consumer.QueueConsumer;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.Requests;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** Who uses the Java client notices nothing of a node's death but a short wait. */
final class ClientLibraryCheck {
    private static final int MESSAGES = 600;
    private static final Duration WITHIN = Duration.ofSeconds(60);

    private ClientLibraryCheck() {}

    static void run(Outage outage) {
        Cluster cluster = outage.cluster();
        String[] addresses = cluster.endpoints().stream().map(Endpoint::address).toArray(String[]::new);
        Set<String> sent = new TreeSet<>();
        Set<String> handled = ConcurrentHashMap.newKeySet();
        try (SluiceClient client = SluiceClient.builder(addresses).build()) {
            String url = client.queues().createQueue("client-library");
            try (QueueConsumer consumer = QueueConsumer.start(
                    client.queues(), url, ConsumerSettings.of(4), message -> handled.add(message.body()))) {
                for (int i = 0; i < MESSAGES; i++) {
                    if (i == MESSAGES / 3) {
                        outage.begin();
                    }
                    if (i == 2 * MESSAGES / 3) {
                        outage.end();
                    }
                    client.queues().send(url, OutgoingMessage.of("body " + i));
                    sent.add("body " + i);
                }
                await("everything handled").atMost(WITHIN).until(() -> handled.size() == MESSAGES);
                await("everything settled")
                        .atMost(WITHIN)
                        .until(() -> consumer.stats().inHand() == 0);
            }
            Endpoint any = cluster.endpoint(outage.survivor());

            assertThat(handled).containsExactlyInAnyOrderElementsOf(sent);
            await("nothing left")
                    .atMost(WITHIN)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(Requests.counters(any, url)).containsExactly(0L, 0L, 0L));
        }
    }
}
