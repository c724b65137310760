package io.sluice.examples;

import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.consumer.ConsumerSettings;
import io.sluice.client.consumer.QueueConsumer;
import io.sluice.client.preset.Recommended;
import java.time.Duration;

/** Handles each message of the queue emails, until it gets SIGINT or SIGTERM. */
public final class Worker {
    public static void main(String[] args) {
        ConsumerSettings settings = Recommended.worker(4)
                .withRetryDelay(Duration.ofSeconds(1), Duration.ofSeconds(60))
                .withHandlerTimeout(Duration.ofSeconds(30));
        try (SluiceClient client = Recommended.client();
                QueueConsumer worker = QueueConsumer.start(client.queues(), "emails", settings, Worker::sendEmail)) {
            Runtime.getRuntime().addShutdownHook(new Thread(worker::close));
            worker.stopped().join();
        }
    }

    private static void sendEmail(ReceivedMessage message) {
        if (!message.body().contains("@")) {
            throw new IllegalArgumentException("not an address: " + message.body()); // the message is retried
        }
        System.out.println("sent to " + message.body()); // on return, the message is deleted
    }
}
