package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.expiry.EndpointPosition;
import io.sluice.node.model.expiry.ExpiredQueue;
import java.util.List;

/** Queries of topics. */
@Proto("topic")
public sealed interface TopicQuery extends Query {

    /** Reads attributes, tags and counters. */
    record Describe(ResourceId topic) implements TopicQuery {}

    /** Reads one subscription. */
    record GetSubscription(ResourceId topic, long subscription) implements TopicQuery {}

    /** Replies with {@link TopicReply.Subscriptions}, which has the subscription of an endpoint if there is one. */
    record FindSubscription(ResourceId topic, String protocol, String endpoint) implements TopicQuery {

        @Override
        public int formatMin() {
            return Format.SEALED_SECRETS;
        }
    }

    /**
     * Reads a page of subscriptions without their attributes.
     *
     * @param after id of the last one of the previous page, or 0
     */
    record ListSubscriptions(ResourceId topic, long after, int countMax) implements TopicQuery {}

    /**
     * Reads the next messages to deliver.
     *
     * @param from lowest number wanted
     */
    record Undelivered(ResourceId topic, long from) implements TopicQuery {}

    /** Reads the current subscription versions. */
    record Routes(ResourceId topic) implements TopicQuery {}

    /**
     * Reads a page of the replaced versions that undelivered messages need, ordered by their end and then by id.
     * Replies with {@link TopicReply.Subscriptions}, which has {@code more} if the page is full. Only for a node's own
     * replica: it has no format of its own, so another node may not know it.
     *
     * @param until the end of the first version wanted
     * @param subscription the lowest id wanted among the versions with that end
     */
    record FormerVersions(ResourceId topic, long until, long subscription, int countMax) implements TopicQuery {}

    /** Reads the figures of a tablet's topics. */
    record Statistics(int countMax) implements TopicQuery {}

    /** Reads archived messages. */
    record Archived(ResourceId topic, long from) implements TopicQuery {}

    /**
     * Reads a subscription's due deliveries.
     *
     * @param skipped numbers of deliveries that are on their way
     */
    record DueDeliveries(ResourceId topic, long subscription, List<Long> skipped, int countMax) implements TopicQuery {
        public DueDeliveries {
            skipped = List.copyOf(skipped);
        }
    }

    /**
     * Reads a page of a subscription's attempts, oldest first.
     *
     * @param after a position
     */
    record ListAttempts(ResourceId topic, long subscription, long after) implements TopicQuery {}

    /** Reads entries of an account by their keys. */
    record GetEntries(ResourceId topic, List<String> keys) implements TopicQuery {
        public GetEntries {
            keys = List.copyOf(keys);
        }
    }

    /**
     * Reads a page of an account's entries.
     *
     * @param after a key
     */
    record ListEntries(ResourceId topic, String prefix, String after, int countMax) implements TopicQuery {}

    /** Searches a page of subscriptions for these queues. Replies with {@link TopicReply.QueueSubscriptions}. */
    record SubscriptionsOf(List<ExpiredQueue> queues, EndpointPosition from) implements TopicQuery {
        public SubscriptionsOf {
            queues = List.copyOf(queues);
        }

        @Override
        public int formatMin() {
            return Format.QUEUE_EXPIRY;
        }
    }
}
