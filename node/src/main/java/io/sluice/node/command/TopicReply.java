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
    }

    /**
     * Attributes, tags and counters of a topic.
     *
     * @param subscriptions number of subscriptions
     * @param undelivered number of messages that wait for delivery
     */
    record Described(TopicSettings settings, SortedMap<String, String> tags, int subscriptions, long undelivered)
            implements TopicReply {
        public Described {
            tags = new TreeMap<>(tags);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.described(this);
        }
    }

    /** The endpoint is subscribed. */
    record Subscribed(long subscription) implements TopicReply {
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
     * @param revision routes of this revision or a later one cover the messages
     * @param messages one batch for each message
     */
    record Undelivered(long revision, List<JournalBatch> messages) implements TopicReply {
        public Undelivered {
            messages = List.copyOf(messages);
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

    /** The figures of a tablet's topics. */
    record Statistics(List<JournalSummary> journals) implements TopicReply {
        public Statistics {
            journals = List.copyOf(journals);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.statistics(this);
        }
    }
}
