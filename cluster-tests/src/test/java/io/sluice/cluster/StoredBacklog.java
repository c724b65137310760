package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Requests;
import io.sluice.cluster.harness.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * More dead letters than one entry may expire, whose retention ends just after the recording. Since format 11 their
 * rows have the time of their send, and they expire step by step.
 */
record StoredBacklog(Cluster cluster, SluiceClient client) {
    private static final String SOURCE = "halfway-failing";
    private static final String DEAD = "halfway-expiring";
    private static final String RETENTION = "MessageRetentionPeriod";
    private static final String TWO_WEEKS = "1209600";
    private static final int BATCH = 100;
    private static final int MESSAGES = 1_100;

    /** Returns a time just before the first send. Call it before encryption is on, or the recording is much larger. */
    Instant store() {
        cluster.createQueue(DEAD, Map.of(RETENTION, TWO_WEEKS));
        cluster.createQueue(SOURCE, Map.of("VisibilityTimeout", "0", "RedrivePolicy", Requests.redrivePolicy(DEAD, 1)));
        Instant began = Instant.now();
        for (int sent = 0; sent < MESSAGES; sent += BATCH) {
            client.queues()
                    .sendBatch(SOURCE, Collections.nCopies(BATCH, OutgoingMessage.of("x")))
                    .requireSuccess();
        }
        await().atMost(Cluster.HEALTHY_WITHIN)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    var unused = client.queues().receive(SOURCE, ReceiveOptions.upTo(10));
                    return Topics.depth(client, DEAD) == MESSAGES;
                });
        return began;
    }

    /** The shortest retention is a minute, so the messages must be about that old. */
    void expireAfter(Duration remaining, Instant sent) {
        Duration retention = Duration.between(sent, Instant.now()).plus(remaining);
        client.queues().setAttributes(DEAD, Map.of(RETENTION, Long.toString(retention.toSeconds())));
    }

    void keep() {
        client.queues().setAttributes(DEAD, Map.of(RETENTION, TWO_WEEKS));
    }

    void assertWhole() {
        assertThat(Topics.depth(client, DEAD)).isEqualTo(MESSAGES);
    }

    /** All expire, each is taken off the counters once, and the queue delivers again. */
    void assertFinished() {
        await().atMost(Cluster.HEALTHY_WITHIN)
                .untilAsserted(() -> assertThat(client.queues().attributes(DEAD, List.of("All")))
                        .containsEntry("ApproximateNumberOfMessages", "0")
                        .containsEntry("ApproximateNumberOfBytes", "0"));
        client.queues().send(DEAD, OutgoingMessage.of("new"));
        assertThat(Topics.drain(client, DEAD)).map(ReceivedMessage::body).containsExactly("new");
    }
}
