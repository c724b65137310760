package io.sluice.node.machine.topic;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicSettings;
import io.sluice.node.machine.part.Journal;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.topic.TopicRow;
import io.sluice.node.state.topic.TopicStateRow;
import io.sluice.node.state.topic.TopicTables;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The rows of a topic as a command or query found them. */
record StoredTopic(ResourceId id, TopicRow row, TopicStateRow state, Journal journal) {
    static final Reply MISSING = new Reply.Rejected(RejectionCode.RESOURCE_MISSING);

    /** Also finds a deleted topic that still has messages to deliver. */
    static Optional<StoredTopic> find(View view, ResourceId id) {
        Keys.OfResource key = new Keys.OfResource(id);
        return view.get(TopicTables.STATES, key)
                .map(state -> new StoredTopic(
                        id, view.get(TopicTables.TOPICS, key).orElseThrow(), state, new Journal(view, id, 0)));
    }

    /** Runs a rule on a topic that exists for its users. */
    static Reply with(View view, ResourceId id, Function<StoredTopic, Reply> rule) {
        return find(view, id)
                .filter(topic -> !topic.state().deleted())
                .map(rule)
                .orElse(MISSING);
    }

    /** Visits the topics of a tablet until the visitor returns false. */
    static void scan(View view, Predicate<StoredTopic> visitor) {
        view.scan(
                TopicTables.STATES,
                Keys.OfResource.FIRST,
                Keys.OfResource.END,
                (key, state) -> visitor.test(find(view, key.resource()).orElseThrow()));
    }

    TopicSettings settings() {
        return row.settings();
    }

    void save(Tx tx, TopicRow changed) {
        tx.put(TopicTables.TOPICS, new Keys.OfResource(id), changed);
    }

    void save(Tx tx, TopicStateRow changed) {
        tx.put(TopicTables.STATES, new Keys.OfResource(id), changed);
    }

    Keys.InResource key(long number) {
        return new Keys.InResource(id, number);
    }

    Keys.TextIn key(String text) {
        return new Keys.TextIn(id, text);
    }

    /** The lowest key of the former subscription versions that end at a number. */
    Keys.InLine formerKey(long until) {
        return new Keys.InLine(id, until, 0);
    }

    void remove(Tx tx) {
        Keys.TextIn afterAll = new Keys.TextIn(new ResourceId(id.value() + 1), "");
        tx.delete(TopicTables.TOPICS, new Keys.OfResource(id));
        tx.delete(TopicTables.STATES, new Keys.OfResource(id));
        tx.deleteRange(TopicTables.SUBSCRIPTIONS, key(0), key(-1L));
        tx.deleteRange(TopicTables.FORMER_SUBSCRIPTIONS, formerKey(0), formerKey(-1L));
        tx.deleteRange(TopicTables.ENDPOINTS, key(""), afterAll);
        tx.deleteRange(TopicTables.DEDUPLICATION, key(""), afterAll);
        tx.deleteRange(TopicTables.DEDUPLICATION_LOG, key(0), key(-1L));
        Journal.drop(tx, id);
    }
}
