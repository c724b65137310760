package io.sluice.cluster.harness;

import io.sluice.client.DeliveryAttempt;
import io.sluice.client.ReceiveOptions;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;

/** Waits for the deliveries of topics. */
public final class Topics {
    private Topics() {}

    public static void awaitDelivered(SluiceClient client, String topic) {
        Awaitility.await()
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> client.topics().describe(topic).undelivered() == 0);
    }

    /** Receives and deletes all that a queue has once the topic has delivered everything. */
    public static List<ReceivedMessage> drain(SluiceClient client, String topic, String queue) {
        awaitDelivered(client, topic);
        return drain(client, queue);
    }

    /** Receives and deletes all that is in a queue now. */
    public static List<ReceivedMessage> drain(SluiceClient client, String queue) {
        ReceiveOptions options = new ReceiveOptions(10, Duration.ZERO, null, List.of("All"), List.of("All"));
        List<ReceivedMessage> all = new ArrayList<>();
        while (true) {
            List<ReceivedMessage> messages = client.queues().receive(queue, options);
            if (!all.addAll(messages)) {
                return all;
            }
            client.queues()
                    .deleteBatch(
                            queue,
                            messages.stream().map(ReceivedMessage::receipt).toList())
                    .requireSuccess();
        }
    }

    public static List<String> bodies(SluiceClient client, String topic, String queue) {
        return drain(client, topic, queue).stream().map(ReceivedMessage::body).toList();
    }

    /** Waits until a subscription lists at least this many attempts, and returns them. */
    public static List<DeliveryAttempt> awaitAttempts(SluiceClient client, String subscription, int count) {
        return Awaitility.await()
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> client.topics().attempts(subscription), attempts -> attempts.size() >= count);
    }

    /** Follows a link as a browser does, and returns the status. */
    public static int visit(String link) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(URI.create(link)).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    /** The messages of a queue that are visible or in flight. */
    public static int depth(SluiceClient client, String queue) {
        return client
                .queues()
                .attributes(queue, List.of("ApproximateNumberOfMessages", "ApproximateNumberOfMessagesNotVisible"))
                .values()
                .stream()
                .mapToInt(Integer::parseInt)
                .sum();
    }
}
