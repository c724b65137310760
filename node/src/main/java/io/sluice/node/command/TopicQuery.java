package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import java.util.List;

/** Queries of topics. */
@Proto("topic")
public sealed interface TopicQuery extends Query {
    <T, R> R accept(Rules<T, R> rules, T context);


    /** Visitor with one method per query. */
    interface Rules<T, R> {
        R describe(Describe query, T context);

        R getSubscription(GetSubscription query, T context);

        R findSubscription(FindSubscription query, T context);

        R listSubscriptions(ListSubscriptions query, T context);

        R undelivered(Undelivered query, T context);

        R routes(Routes query, T context);

        R formerVersions(FormerVersions query, T context);

        R statistics(Statistics query, T context);

        R archived(Archived query, T context);

        R dueDeliveries(DueDeliveries query, T context);

        R listAttempts(ListAttempts query, T context);

        R getEntries(GetEntries query, T context);

        R listEntries(ListEntries query, T context);
    }

    /** Reads attributes, tags and counters. */
    record Describe(ResourceId topic) implements TopicQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.describe(this, context);
        }
    }

    /** Reads one subscription. */
    record GetSubscription(ResourceId topic, long subscription) implements TopicQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.getSubscription(this, context);
        }
    }

    /** Replies with {@link TopicReply.Subscriptions}, which has the subscription of an endpoint if there is one. */
    record FindSubscription(ResourceId topic, String protocol, String endpoint) implements TopicQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.findSubscription(this, context);
        }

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
    record ListSubscriptions(ResourceId topic, long after, int countMax) implements TopicQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.listSubscriptions(this, context);
        }
    }

    /**
     * Reads the next messages to deliver.
     *
     * @param from lowest number wanted
     */
    record Undelivered(ResourceId topic, long from) implements TopicQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.undelivered(this, context);
        }
    }

    /** Reads the current subscription versions. */
    record Routes(ResourceId topic) implements TopicQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.routes(this, context);
        }
    }

    /**
     * Reads a page of the replaced versions that undelivered messages need, ordered by their end and then by id.
     * Replies with {@link TopicReply.Subscriptions}, which has {@code more} if the page is full. Only for a node's own
     * replica: it has no format of its own, so another node may not know it.
     *
     * @param until the end of the first version wanted
     * @param subscription the lowest id wanted among the versions with that end
     */
    record FormerVersions(ResourceId topic, long until, long subscription, int countMax) implements TopicQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.formerVersions(this, context);
        }
    }

    /** Reads the figures of a tablet's topics. */
    record Statistics(int countMax) implements TopicQuery {
        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.statistics(this, context);
        }
    }

    /** Reads archived messages. */
    record Archived(ResourceId topic, long from) implements TopicQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.archived(this, context);
        }
    }

    /**
     * Reads a subscription's due deliveries.
     *
     * @param skipped numbers of deliveries that are on their way
     */
    record DueDeliveries(ResourceId topic, long subscription, List<Long> skipped, int countMax) implements TopicQuery {
        public DueDeliveries {
            skipped = List.copyOf(skipped);
        }

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.dueDeliveries(this, context);
        }
    }

    /**
     * Reads a page of a subscription's attempts, oldest first.
     *
     * @param after a position
     */
    record ListAttempts(ResourceId topic, long subscription, long after) implements TopicQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.listAttempts(this, context);
        }
    }

    /** Reads entries of an account by their keys. */
    record GetEntries(ResourceId topic, List<String> keys) implements TopicQuery {
        public GetEntries {
            keys = List.copyOf(keys);
        }

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.getEntries(this, context);
        }
    }

    /**
     * Reads a page of an account's entries.
     *
     * @param after a key
     */
    record ListEntries(ResourceId topic, String prefix, String after, int countMax) implements TopicQuery {

        @Override
        public <T, R> R accept(Rules<T, R> rules, T context) {
            return rules.listEntries(this, context);
        }
    }
}
