package io.sluice.node.leader.topic;

import io.sluice.node.command.Bytes;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.DeliveryItem;
import io.sluice.node.command.JournalBatch;
import io.sluice.node.command.SubscriptionVersion;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * What one revision of a topic does with its messages. The {@code edge} layer implements it, because only that layer
 * knows payloads, filters and policies.
 */
public interface Fanout {
    /** One route for each subscription version. */
    List<Route> routes();

    /** Evaluates the filters of the routes, and prepares the message for delivery. */
    Match match(JournalBatch message, List<Route> routes);

    /** Whether a queue lets the topic send to it. */
    CompletableFuture<Boolean> isAllowed(Route route, ResourceName queue, CatalogReply.Placed placed);

    /**
     * Where and how a subscription version delivers.
     *
     * @param index its place in {@link #routes}
     * @param suffix appended to each payload
     * @param grouped whether messages keep their group
     */
    record Route(
            int index,
            SubscriptionVersion subscription,
            ResourceName queue,
            Optional<ResourceName> deadLetterQueue,
            Bytes suffix,
            boolean grouped) {}

    /**
     * A message and the routes whose filters it passes.
     *
     * @param undeliverable routes whose queues cannot take this message; it is a dead letter for them
     */
    record Match(DeliveryItem item, List<Route> deliverable, List<Route> undeliverable) {}

    /** Compiles the subscriptions of a topic. */
    interface Factory {
        Fanout create(ResourceId topic, TopicReply.Routes routes);
    }
}
