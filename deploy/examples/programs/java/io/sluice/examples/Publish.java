package io.sluice.examples;

import io.sluice.client.MessageAttribute;
import io.sluice.client.PublishedMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.TopicMessage;
import io.sluice.client.preset.Recommended;

/** Publishes an order to all queues that subscribe to it: Publish ORDER COUNTRY */
public final class Publish {
    public static void main(String[] args) {
        TopicMessage order = TopicMessage.of(args[0]).withAttribute("country", MessageAttribute.text(args[1]));
        try (SluiceClient client = Recommended.client()) {
            PublishedMessage published = client.topics().publish("orders", order);
            System.out.println("published as " + published.messageId());
        }
    }
}
