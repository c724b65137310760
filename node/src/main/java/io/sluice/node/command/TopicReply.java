package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.JournalSummary;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.expiry.EndpointPosition;
import io.sluice.node.model.expiry.ExpiredQueue;
import io.sluice.node.model.topic.AccountEntry;
import io.sluice.node.model.topic.DeliveryAttempt;
import io.sluice.node.model.topic.DeliveryProgress;
import io.sluice.node.model.topic.OutboundDelivery;
import io.sluice.node.model.topic.Replay;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Replies of topics. */
@Proto("topic")
public sealed interface TopicReply extends Reply {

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
            long archiveMillis,
            long undeliveredBytes)
            implements TopicReply {
        public Described {
            tags = new TreeMap<>(tags);
        }
    }

    /** The subscription that was made, or existed. */
    record Subscribed(SubscriptionVersion subscription) implements TopicReply {}

    /** A page of subscriptions, or of their versions. */
    record Subscriptions(List<SubscriptionVersion> subscriptions, boolean more) implements TopicReply {
        public Subscriptions {
            subscriptions = List.copyOf(subscriptions);
        }
    }

    /**
     * The messages are stored.
     *
     * @param numbers the number of each message; a duplicate has the number of its original
     * @param replayed indexes of the messages that repeat an idempotency key
     */
    record Published(List<Long> numbers, List<Integer> replayed) implements TopicReply {
        public Published {
            numbers = List.copyOf(numbers);
            replayed = List.copyOf(replayed);
        }

        public Published(List<Long> numbers) {
            this(numbers, List.of());
        }

        @Override
        public int carriedBytes() {
            return Reply.bytesBeyondTen(numbers);
        }
    }

    /**
     * The next messages to deliver.
     *
     * @param revision of the topic
     * @param replays those of confirmed subscriptions
     * @param backlogBytes of all messages that some subscriber may still need
     * @param deleted whether the topic only delivers what it has acknowledged
     */
    record Undelivered(
            long revision, List<JournalBatch> messages, List<Replay> replays, long backlogBytes, boolean deleted)
            implements TopicReply {
        public Undelivered {
            messages = List.copyOf(messages);
            replays = List.copyOf(replays);
        }
    }

    /** Where the messages of a topic go from now on. */
    record Routes(
            long revision,
            TopicSettings settings,
            List<SubscriptionVersion> subscriptions,
            Optional<DeliveryProgress> progress)
            implements TopicReply {
        public Routes {
            subscriptions = List.copyOf(subscriptions);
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
    }

    /**
     * Failed deliveries wait again.
     *
     * @param next where the next page begins; 0 after the last
     */
    record Redelivered(int count, long next) implements TopicReply {}

    /**
     * Entries of an account.
     *
     * @param more whether further ones follow
     */
    record Entries(List<AccountEntry> entries, boolean more) implements TopicReply {
        public Entries {
            entries = List.copyOf(entries);
        }
    }

    /** A subscription of an expired queue. */
    record QueueSubscription(ExpiredQueue queue, ResourceId topic, long subscription) {}

    /** What a step of a search has found, and where the next begins if there is more. */
    record QueueSubscriptions(List<QueueSubscription> found, Optional<EndpointPosition> next) implements TopicReply {
        public QueueSubscriptions {
            found = List.copyOf(found);
        }
    }
}
