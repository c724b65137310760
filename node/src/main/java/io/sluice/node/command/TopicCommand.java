package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Creator;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.topic.AccountEntry;
import io.sluice.node.model.topic.AttemptReport;
import io.sluice.node.model.topic.DeliveryProgress;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.TopicSettings;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Commands of topics. Create and Subscribe pass on a nearly full disk, because consumers begin with them; a new name is
 * refused by the catalog.
 */
@Proto("topic")
public sealed interface TopicCommand extends Command {
    ResourceId topic();

    /**
     * Creates a topic. If it exists, the given attributes and tags must equal the stored ones.
     *
     * @param settings an empty attribute stands for its default
     */
    record Create(ResourceId topic, TopicSettings settings, SortedMap<String, String> tags) implements TopicCommand {
        public Create {
            tags = new TreeMap<>(tags);
        }
    }

    /**
     * Sets one attribute of a topic.
     *
     * @param value empty for the default
     */
    record Configure(ResourceId topic, String name, String value) implements TopicCommand {}

    /** Adds and removes tags. */
    record ChangeTags(ResourceId topic, SortedMap<String, String> added, List<String> removed) implements TopicCommand {
        public ChangeTags {
            added = new TreeMap<>(added);
            removed = List.copyOf(removed);
        }
    }

    /**
     * Subscribes an endpoint from the next message on. If it is subscribed, the given attributes must equal the stored
     * ones.
     *
     * @param subscriber who subscribes what
     * @param attributes an empty value stands for the default
     */
    record Subscribe(ResourceId topic, Subscriber subscriber, SortedMap<String, String> attributes)
            implements TopicCommand {
        public Subscribe {
            attributes = new TreeMap<>(attributes);
        }

        @Override
        public int formatMin() {
            return Creator.formatMin(subscriber.creator());
        }
    }

    /**
     * Sets one attribute of a subscription from the next message on.
     *
     * @param value empty for the default
     */
    record ConfigureSubscription(ResourceId topic, long subscription, String name, String value)
            implements TopicCommand {}

    /** Ends a subscription. It still gets the messages that were published before. */
    record Unsubscribe(ResourceId topic, long subscription) implements TopicCommand {
        @Override
        public long rowBytesMax() {
            return CLEARING_BYTES;
        }
    }

    /**
     * Appends all of the messages, or none.
     *
     * @param ignoresLimits true for the events of buckets, which have no sender that could wait
     */
    record Publish(ResourceId topic, List<Publication> messages, boolean ignoresLimits) implements TopicCommand {
        public Publish {
            messages = List.copyOf(messages);
        }

        public Publish(ResourceId topic, List<Publication> messages) {
            this(topic, messages, false);
        }

        @Override
        public int formatMin() {
            if (messages.stream().anyMatch(message -> message.key().isPresent())) {
                return Format.PUBLISH_KEYS;
            }
            return ignoresLimits ? Format.UNLIMITED_PUBLISHES : Format.LOWEST_SERVED;
        }

        @Override
        public boolean addsData() {
            return true;
        }
    }

    /**
     * Removes delivered messages from the journal. Idempotent.
     *
     * @param next number of the first message that may not be delivered yet
     */
    record Advance(ResourceId topic, long next, Optional<DeliveryProgress> progress) implements TopicCommand {
        public Advance(ResourceId topic, long next) {
            this(topic, next, Optional.empty());
        }
    }

    /** Replaces the policy if it is the expected one. */
    record ReplacePolicy(ResourceId topic, String expected, String replacement) implements TopicCommand {}

    /**
     * Confirms a subscription.
     *
     * @param tokenMillis when the token was issued
     * @param authenticated whether only a signed call may end the subscription
     */
    record ConfirmSubscription(ResourceId topic, long subscription, long tokenMillis, boolean authenticated)
            implements TopicCommand {}

    /** Makes a subscription unconfirmed again, and tells its endpoint. */
    record Deactivate(ResourceId topic, long subscription) implements TopicCommand {}

    /**
     * Hands messages over for outside endpoints. Answers with the subscriptions whose backlog is full.
     *
     * @param replay 0 for live messages
     * @param batch each target's cursor is the id of its subscription
     */
    record Enqueue(ResourceId topic, long replay, DeliveryBatch batch) implements TopicCommand {
        @Override
        public long rowBytesMax() {
            return batch.copiedBytes() + MESSAGE_ROW_BYTES * batch.copies();
        }

        @Override
        public boolean addsData() {
            return true;
        }
    }

    /** Hands a message over for a phone or a device that has not subscribed. */
    record SendDirect(ResourceId topic, String protocol, Bytes payload) implements TopicCommand {

        @Override
        public boolean addsData() {
            return true;
        }
    }

    /** Ends or reschedules waiting deliveries, and lists their attempts. */
    record ReportAttempts(ResourceId topic, List<AttemptReport> reports) implements TopicCommand {
        public ReportAttempts {
            reports = List.copyOf(reports);
        }
    }

    /**
     * Makes a page of failed deliveries wait again.
     *
     * @param sinceMillis only those that failed from this time on
     * @param after the number of a delivery
     */
    record Redeliver(ResourceId topic, long subscription, long sinceMillis, long after) implements TopicCommand {}

    /**
     * Records that a replay has delivered the messages before a number.
     *
     * @param replay its id
     */
    record AdvanceReplay(ResourceId topic, long subscription, long replay, long next) implements TopicCommand {}

    /** Changes an account's entries, if the expected ones are unchanged. */
    record ChangeEntries(
            ResourceId topic, List<AccountEntry> expected, List<AccountEntry> written, List<String> deletedPrefixes)
            implements TopicCommand {
        public ChangeEntries {
            expected = List.copyOf(expected);
            written = List.copyOf(written);
            deletedPrefixes = List.copyOf(deletedPrefixes);
        }
    }

    /** Ends a replay at a message that cannot be read. Its subscription gets nothing until it has a new policy. */
    record FailReplay(ResourceId topic, long subscription, long replay, String reason) implements TopicCommand {}
}
