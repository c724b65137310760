package io.sluice.node.command;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Replies of topics. */
public sealed interface TopicReply extends Reply {
    <R> R accept(Visitor<R> visitor);

    @Override
    default <R> R match(Cases<R> cases) {
        return cases.topic(this);
    }

    /** Visitor with one method per reply. */
    interface Visitor<R> {
        R described(Described reply);

        R subscribed(Subscribed reply);

        R subscriptions(Subscriptions reply);

        R published(Published reply);

        R undelivered(Undelivered reply);

        R routes(Routes reply);

        R statistics(Statistics reply);

        R subscriptionStatus(SubscriptionStatus reply);

        R dueDeliveries(DueDeliveries reply);

        R attempts(Attempts reply);

        R redelivered(Redelivered reply);

        R entries(Entries reply);
    }

    /**
     * Attributes, tags and counters of a topic.
     *
     * @param subscriptions the confirmed ones
     * @param unconfirmed subscriptions that wait for their confirmation
     * @param undelivered messages that not every subscription has taken yet
     * @param archiveMillis log time at which the archive begins
     */
    record Described(
            TopicSettings settings,
            SortedMap<String, String> tags,
            int subscriptions,
            int unconfirmed,
            long undelivered,
            long archiveMillis)
            implements TopicReply {
        public Described {
            tags = new TreeMap<>(tags);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.described(this);
        }
    }

    /** The subscription that was made, or existed. */
    record Subscribed(SubscriptionVersion subscription) implements TopicReply {

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.subscribed(this);
        }
    }

    /** Subscriptions in the order of their ids. */
    record Subscriptions(List<SubscriptionVersion> subscriptions, boolean more) implements TopicReply {
        public Subscriptions {
            subscriptions = List.copyOf(subscriptions);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.subscriptions(this);
        }
    }

    /**
     * The messages are stored.
     *
     * @param numbers the number of each message; a duplicate has the number of its original
     */
    record Published(List<Long> numbers) implements TopicReply {
        public Published {
            numbers = List.copyOf(numbers);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.published(this);
        }
    }

    /**
     * The next messages to deliver.
     *
     * @param revision of the topic
     * @param replays those of confirmed subscriptions
     */
    record Undelivered(long revision, List<JournalBatch> messages, List<Replay> replays) implements TopicReply {
        public Undelivered {
            messages = List.copyOf(messages);
            replays = List.copyOf(replays);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.undelivered(this);
        }
    }

    /** Where the messages of a topic go. */
    record Routes(long revision, TopicSettings settings, List<SubscriptionVersion> subscriptions)
            implements TopicReply {
        public Routes {
            subscriptions = List.copyOf(subscriptions);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.routes(this);
        }
    }

    /**
     * The figures of a tablet's topics.
     *
     * @param outbound deliveries that wait for outside endpoints
     */
    record Statistics(List<JournalSummary> journals, long outbound) implements TopicReply {
        public Statistics {
            journals = List.copyOf(journals);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.statistics(this);
        }
    }

    /**
     * A subscription, and how its deliveries go.
     *
     * @param replaying whether a replay is running
     * @param waiting deliveries that wait
     * @param failed failed deliveries that are kept
     * @param lastAttempt one or none
     */
    record SubscriptionStatus(
            SubscriptionVersion subscription,
            TopicSettings topic,
            boolean replaying,
            int waiting,
            int failed,
            List<DeliveryAttempt> lastAttempt)
            implements TopicReply {
        public SubscriptionStatus {
            lastAttempt = List.copyOf(lastAttempt);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.subscriptionStatus(this);
        }
    }

    /**
     * Deliveries that are due.
     *
     * @param messages one for each delivery
     * @param nextMillis when the next one is due; the largest long if there is none
     */
    record DueDeliveries(
            SubscriptionVersion subscription,
            TopicSettings topic,
            List<OutboundDelivery> deliveries,
            List<JournalBatch> messages,
            long nextMillis)
            implements TopicReply {
        public DueDeliveries {
            deliveries = List.copyOf(deliveries);
            messages = List.copyOf(messages);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.dueDeliveries(this);
        }
    }

    /**
     * A page of attempts.
     *
     * @param next where the next page begins; 0 after the last
     */
    record Attempts(List<DeliveryAttempt> attempts, long next) implements TopicReply {
        public Attempts {
            attempts = List.copyOf(attempts);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.attempts(this);
        }
    }

    /**
     * Failed deliveries wait again.
     *
     * @param next where the next page begins; 0 after the last
     */
    record Redelivered(int count, long next) implements TopicReply {

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.redelivered(this);
        }
    }

    /**
     * Entries of an account.
     *
     * @param more whether further ones follow
     */
    record Entries(List<AccountEntry> entries, boolean more) implements TopicReply {
        public Entries {
            entries = List.copyOf(entries);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.entries(this);
        }
    }
}
