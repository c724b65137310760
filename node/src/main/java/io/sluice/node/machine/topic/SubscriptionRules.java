package io.sluice.node.machine.topic;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.Subscriber;
import io.sluice.node.command.SubscriptionVersion;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicReply;
import io.sluice.node.machine.part.NamedValues;
import io.sluice.node.model.Limits;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.topic.TopicIndexRow;
import io.sluice.node.state.topic.TopicStateRow;
import io.sluice.node.state.topic.TopicTables;
import java.util.Optional;
import java.util.SortedMap;

/** Changes subscriptions. A change applies from the next message on; earlier messages keep the earlier version. */
final class SubscriptionRules {
    private final StoredTopic topic;
    private final Tx tx;

    SubscriptionRules(StoredTopic topic, Tx tx) {
        this.topic = topic;
        this.tx = tx;
    }

    Reply subscribe(TopicCommand.Subscribe command) {
        Keys.TextIn endpoint = endpointKey(command.subscriber());
        Optional<SubscriptionVersion> existing =
                tx.get(TopicTables.ENDPOINTS, endpoint).flatMap(row -> find(row.number()));
        if (existing.isPresent()) {
            return NamedValues.agree(command.attributes(), existing.get().attributes())
                    ? new TopicReply.Subscribed(existing.get().id())
                    : new Reply.Rejected(RejectionCode.ATTRIBUTES_DIFFER, "Subscription");
        }
        SortedMap<String, String> attributes = NamedValues.withoutEmpty(command.attributes());
        TopicStateRow state = topic.state().revised(1, filters(attributes));
        if (state.subscriptions() > Limits.SUBSCRIPTIONS_MAX) {
            return new Reply.Rejected(RejectionCode.TOO_MANY_SUBSCRIPTIONS);
        }
        if (state.filters() > Limits.FILTER_POLICIES_MAX) {
            return new Reply.Rejected(RejectionCode.TOO_MANY_FILTERS);
        }
        long id = topic.state().revision();
        begin(id, command.subscriber(), attributes);
        tx.put(TopicTables.ENDPOINTS, endpoint, new TopicIndexRow(id));
        topic.save(tx, state);
        return new TopicReply.Subscribed(id);
    }

    Reply configure(TopicCommand.ConfigureSubscription command) {
        Optional<SubscriptionVersion> found = find(command.subscription());
        if (found.isEmpty()) {
            return new Reply.Rejected(RejectionCode.SUBSCRIPTION_MISSING);
        }
        SubscriptionVersion before = found.get();
        SortedMap<String, String> attributes = NamedValues.with(before.attributes(), command.name(), command.value());
        TopicStateRow state = topic.state().revised(0, filters(attributes) - filters(before.attributes()));
        if (state.filters() > Limits.FILTER_POLICIES_MAX) {
            return new Reply.Rejected(RejectionCode.TOO_MANY_FILTERS);
        }
        end(before);
        begin(before.id(), before.subscriber(), attributes);
        topic.save(tx, state);
        return Reply.Done.DONE;
    }

    Reply unsubscribe(long id) {
        find(id).ifPresent(version -> {
            end(version);
            tx.delete(TopicTables.SUBSCRIPTIONS, topic.key(id));
            tx.delete(TopicTables.ENDPOINTS, endpointKey(version.subscriber()));
            topic.save(tx, topic.state().revised(-1, -filters(version.attributes())));
        });
        return Reply.Done.DONE;
    }

    private void begin(long id, Subscriber subscriber, SortedMap<String, String> attributes) {
        long from = topic.journal().next();
        tx.put(
                TopicTables.SUBSCRIPTIONS,
                topic.key(id),
                new SubscriptionVersion(id, subscriber, attributes, from, Long.MAX_VALUE));
    }

    /** Keeps a version if undelivered messages need it. */
    private void end(SubscriptionVersion version) {
        long until = topic.journal().next();
        if (version.from() < until && !topic.journal().isEmpty()) {
            tx.insert(
                    TopicTables.FORMER_SUBSCRIPTIONS,
                    new Keys.InLine(topic.id(), until, version.id()),
                    new SubscriptionVersion(
                            version.id(), version.subscriber(), version.attributes(), version.from(), until));
        }
    }

    private Optional<SubscriptionVersion> find(long id) {
        return tx.get(TopicTables.SUBSCRIPTIONS, topic.key(id));
    }

    private Keys.TextIn endpointKey(Subscriber subscriber) {
        return topic.key(subscriber.protocol() + " " + subscriber.endpoint());
    }

    private static int filters(SortedMap<String, String> attributes) {
        return attributes.containsKey(SubscriptionVersion.FILTER_POLICY) ? 1 : 0;
    }
}
