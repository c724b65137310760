package io.sluice.examples;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.TopicMessage;
import io.sluice.client.consumer.Delivery;
import io.sluice.client.consumer.QueueConsumer;
import io.sluice.client.consumer.Reject;
import io.sluice.client.preset.Recommended;

/** Turns each charge into one event and one receipt, also if it is killed. Ends at SIGINT or SIGTERM. */
public final class Step {
    public static void main(String[] args) {
        try (SluiceClient client = Recommended.client();
                QueueConsumer worker =
                        QueueConsumer.start(client.queues(), "charges", Recommended.worker(4), Step::book)) {
            Runtime.getRuntime().addShutdownHook(new Thread(worker::close));
            worker.stopped().join();
        }
    }

    private static void book(ReceivedMessage message) {
        if (!message.body().matches("[0-9]+")) {
            throw new Reject("not an amount: " + message.body()); // a dead letter at once
        }
        Delivery step = Delivery.current();
        step.publish("booked", TopicMessage.of(message.body())); // sent if, and only if, this delivery deletes it
        step.send("receipts", OutgoingMessage.of("received " + message.body() + " cents"));
    }
}
