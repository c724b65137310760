package io.sluice.cluster.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.SendMessageBatchRequest;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.Requests;
import java.time.Duration;
import java.util.Map;

/** A queue whose visible, delayed and received messages all expire at one jump of the clocks. */
final class ExpiringBacklog {
    private static final int BATCHES = 100;
    private static final int BATCH_MESSAGES = 100;

    /** Beyond the longest retention of a queue. */
    private static final Duration JUMP = Duration.ofDays(15);

    private final EmbeddedCluster nodes;
    private final String url;

    /** Fills the queue; the cluster must be healthy. */
    ExpiringBacklog(EmbeddedCluster nodes) {
        this.nodes = nodes;
        this.url = nodes.cluster().createQueue("random-backlog", Map.of("VisibilityTimeout", "3600"));
        for (int number = 0; number < BATCHES; number++) {
            SendMessageBatchRequest.Builder batch =
                    SendMessageBatchRequest.newBuilder().setQueueUrl(url);
            for (int entry = 0; entry < BATCH_MESSAGES; entry++) {
                batch.addEntriesBuilder()
                        .setId("e" + entry)
                        .setMessageBody("old")
                        .setDelaySeconds(number % 10 == 0 ? 900 : 0);
            }
            assertThat(endpoint().queues().sendMessageBatch(batch.build()).getFailedList())
                    .isEmpty();
        }
        assertThat(Requests.receiveNow(endpoint(), url)).isNotEmpty();
    }

    /** The clocks jump one after the other, so that nodes disagree about the time for a moment. */
    void jumpClocks(Runnable afterEach) {
        nodes.nodes().forEach(node -> {
            nodes.note("the clock of " + node + " jumps by " + JUMP.toDays() + " days");
            nodes.machine(node).advanceClock(JUMP);
            afterEach.run();
        });
    }

    void awaitExpiry() {
        await("the backlog to expire")
                .atMost(Cluster.HEALTHY_WITHIN)
                .ignoreExceptions()
                .untilAsserted(() -> {
                    nodes.nodes().forEach(nodes::start);
                    assertThat(Requests.counters(endpoint(), url)).containsOnly(0L);
                    assertThat(Requests.receiveNow(endpoint(), url)).isEmpty();
                });
    }

    private Endpoint endpoint() {
        return nodes.cluster().endpoints().get(1);
    }
}
