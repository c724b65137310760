package io.sluice.cluster.verbs;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.client.BrowseOptions;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.QueueSender;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Requests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** Prepares the queues that a verb works on, and reads what it left in them. */
record QueueFixture(Cluster cluster) {
    /** Waits until assertions hold. */
    static void eventually(ThrowingRunnable assertions) {
        Awaitility.await()
                .atMost(Cluster.HEALTHY_WITHIN)
                .pollDelay(Duration.ZERO)
                .untilAsserted(assertions);
    }

    /** Creates a queue whose received messages stay hidden for longer than a test takes. */
    void create(String queue) {
        cluster.createQueue(queue, Map.of("VisibilityTimeout", "3600"));
    }

    /** Creates a queue whose messages become dead letters after one receive. */
    void createSource(String queue, String deadLetterQueue) {
        cluster.createQueue(
                queue,
                Map.of("VisibilityTimeout", "3600", "RedrivePolicy", Requests.redrivePolicy(deadLetterQueue, 1)));
    }

    /** Sends the bodies one after another, and returns the ids of their messages. */
    List<String> send(String queue, String... bodies) {
        List<String> ids = new ArrayList<>();
        for (String body : bodies) {
            ids.add(Requests.send(cluster.endpoints().get(0), queue, body));
        }
        return ids;
    }

    /** Sends many messages in batches. */
    void sendAll(String queue, List<OutgoingMessage> messages) {
        try (SluiceClient client = cluster.client();
                QueueSender sender = QueueSender.open(client.queues(), queue, QueueSender.Limits.defaults())) {
            messages.stream().map(sender::send).toList().forEach(CompletableFuture::join);
        }
    }

    /** Sends messages to a queue of {@link #createSource}, and receives until all are dead letters. */
    void sendDeadLetters(String source, String deadLetterQueue, int count) {
        sendAll(source, Collections.nCopies(count, OutgoingMessage.of("failing")));
        try (SluiceClient client = cluster.client()) {
            Awaitility.await()
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        var unused = client.queues()
                                .receive(source, ReceiveOptions.upTo(10).withVisibility(Duration.ZERO));
                        return client.queues()
                                        .browse(deadLetterQueue, BrowseOptions.upTo(count))
                                        .messages()
                                        .size()
                                == count;
                    });
        }
    }

    /** The messages of a queue in any state, oldest first, as {@code msg peek} shows them. */
    JsonNode messages(String queue) {
        return new Operator(cluster).json("msg peek " + queue).path("messages");
    }

    List<String> bodies(String queue) {
        return messages(queue).findValuesAsText("body");
    }
}
