package io.sluice.node.leader.topic;

import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * What one revision of a topic does with its messages. The {@code edge} layer implements it, because only that layer
 * knows payloads, filters and policies.
 */
public interface Fanout {
    /** One route for each subscription version. */
    List<Route> routes();

    /**
     * The same revision with other versions. Those that it keeps are not compiled again. A former version gets the
     * dead-letter queue of its subscription's current one.
     */
    Fanout with(Predicate<SubscriptionVersion> kept, List<SubscriptionVersion> added);

    Message open(JournalBatch message, boolean replayed);

    /** The topic's owner. */
    String account();

    /** Whether the topic promises order. */
    boolean isFifo();

    /** Whether the route's messages are signed, which takes far longer than all else. */
    boolean signs(Route route);

    /**
     * Why the topic's policy does not let a route get messages now; empty if it does.
     *
     * @param home the topic's tablet
     */
    default CompletableFuture<Optional<String>> refusal(Route route, TabletId home) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /** Whether a queue or a stream lets the topic send to it. */
    CompletableFuture<Boolean> isAllowed(Route route, ResourceName resource, CatalogReply.Placed placed);

    /** Names a part of its policy that cannot be evaluated. Such a part denies, whatever its author meant. */
    default CompletableFuture<Optional<String>> problemOfPolicy(ResourceName resource, CatalogReply.Placed placed) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /**
     * Where and how a subscription version delivers.
     *
     * @param index its place in {@link #routes}
     * @param resource its queue or stream; empty for an outside endpoint
     * @param suffix appended to each payload
     * @param grouped whether messages keep their group
     */
    record Route(
            int index,
            SubscriptionVersion subscription,
            Optional<ResourceName> resource,
            Optional<ResourceName> deadLetterQueue,
            Bytes suffix,
            boolean grouped) {}

    /** A published message. It is parsed and signed once, however many routes ask. */
    interface Message {
        String id();

        long millis();

        /** Why its content cannot be read. It then passes every filter, and no subscriber can take it. */
        default Optional<String> unreadable() {
            return Optional.empty();
        }

        /** Whether it passes the route's filter. */
        boolean matches(Route route);

        /** Why the route's subscriber cannot take it. */
        Optional<String> obstacle(Route route);

        /** As a queue or a backlog stores it. Routes that get the same bytes get the same object. */
        DeliveryItem item(Route route);

        long number();

        /** Chooses its shard in a stream. */
        BigInteger hashKey();

        /** As a stream stores it. */
        Bytes record(Route route);
    }

    /** Compiles subscriptions. */
    interface Factory {
        Fanout create(ResourceId topic, TopicReply.Routes routes);

        Sender sender(TabletId tablet, ResourceId topic, TopicSettings settings, SubscriptionVersion subscription);
    }
}
