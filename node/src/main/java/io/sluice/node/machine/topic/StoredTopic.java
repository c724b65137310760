package io.sluice.node.machine.topic;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.Journal;
import io.sluice.node.machine.part.KeptKeys;
import io.sluice.node.model.Downtimes;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.topic.Replay;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.sendkey.KeysCount;
import io.sluice.node.state.tablet.TabletTables;
import io.sluice.node.state.topic.TopicRow;
import io.sluice.node.state.topic.TopicStateRow;
import io.sluice.node.state.topic.TopicTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The rows of a topic as a command or query found them. */
record StoredTopic(ResourceId id, TopicRow row, TopicStateRow state, Journal journal) {
    static final Reply MISSING = new Reply.Rejected(RejectionCode.RESOURCE_MISSING);
    static final Reply NO_SUBSCRIPTION = new Reply.Rejected(RejectionCode.SUBSCRIPTION_MISSING);

    /** Lets one sweep delete a minute of the archive. */
    private static final long TRIM_DELAY_MILLIS = 60_000;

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

    /** Changes the counters as they are now, which may differ from {@link #state}. Returns them. */
    TopicStateRow update(Tx tx, UnaryOperator<TopicStateRow> change) {
        Keys.OfResource key = new Keys.OfResource(id);
        TopicStateRow changed = change.apply(tx.get(TopicTables.STATES, key).orElseThrow());
        tx.put(TopicTables.STATES, key, changed);
        return changed;
    }

    /** The archive gives a message the same number as the journal does. */
    Journal archive(View view) {
        return new Journal(view, id, 1);
    }

    Optional<SubscriptionVersion> subscription(View view, long subscription) {
        return view.get(TopicTables.SUBSCRIPTIONS, key(subscription));
    }

    List<Replay> replays(View view) {
        List<Replay> replays = new ArrayList<>();
        view.scan(TopicTables.REPLAYS, key(0), key(-1L), (key, replay) -> replays.add(replay));
        return replays;
    }

    /** The unconfirmed subscription that expires first. */
    Optional<Keys.Due> nextExpiry(View view) {
        return firstDue(view, TopicTables.UNCONFIRMED);
    }

    Optional<Keys.Due> nextCleanup(View view) {
        return firstDue(view, TopicTables.CLEANUPS);
    }

    private Optional<Keys.Due> firstDue(View view, Table<Keys.Due, ?> table) {
        List<Keys.Due> first = new ArrayList<>();
        view.scan(table, new Keys.Due(id, 0, 0), new Keys.Due(id, Long.MAX_VALUE, 0), (key, mark) -> !first.add(key));
        return first.stream().findFirst();
    }

    /** When a sweep will next find something to delete. */
    long dueMillis(View view) {
        return dueMillis(view, trimMillis -> trimMillis);
    }

    private long dueMillis(View view, LongUnaryOperator postponeTrim) {
        StoredTopic now = find(view, id).orElseThrow();
        Journal archive = archive(view);
        Downtimes downtimes = TabletTables.downtimes(view);
        long forget = view.get(TopicTables.DEDUPLICATION_LOG, key(now.state.deduplicationFloor()))
                .map(oldest ->
                        downtimes.after(oldest.millis(), Limits.FIFO_MEMORY_MILLIS + Limits.FIFO_FORGET_LATE_MILLIS))
                .orElse(Long.MAX_VALUE);
        KeysCount keys = now.state.keys();
        long forgetKeys = keys.count() == 0
                ? Long.MAX_VALUE
                : downtimes.logMillis(keys.floorMillis() + Limits.KEY_FORGET_LATE_MILLIS);
        long trim = archive.isEmpty()
                ? Long.MAX_VALUE
                : downtimes.after(archive.oldestMillis(), now.settings().archiveMillis() + TRIM_DELAY_MILLIS);
        return Stream.concat(nextExpiry(view).stream(), nextCleanup(view).stream())
                .map(due -> downtimes.logMillis(due.dueMillis()))
                .reduce(Math.min(Math.min(forget, forgetKeys), postponeTrim.applyAsLong(trim)), Math::min);
    }

    void scheduleSweep(ApplyContext context) {
        long nowMillis = context.nowMillis();
        LongUnaryOperator postponeTrim = trimMillis ->
                trimMillis <= nowMillis && archive(context.tx()).oldestMillis() >= replayedFromMillis(context)
                        ? nowMillis + TRIM_DELAY_MILLIS
                        : trimMillis;
        context.due(id, dueMillis(context.tx(), postponeTrim));
    }

    /** The time of the oldest archived message that is kept for a replay; {@link Long#MAX_VALUE} without one. */
    long replayedFromMillis(ApplyContext context) {
        if (context.moment().format() < Format.WHOLE_REPLAYS) {
            return Long.MAX_VALUE;
        }
        return replays(context.tx()).stream()
                .map(Replay::next)
                .min(Long::compare)
                .map(archive(context.tx())::millisFrom)
                .orElse(Long.MAX_VALUE);
    }

    Keys.InResource key(long number) {
        return new Keys.InResource(id, number);
    }

    Keys.TextIn endpointKey(String protocol, String endpoint) {
        return key(protocol + " " + endpoint);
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
        if (tx.get(TopicTables.PROGRESS, new Keys.OfResource(id)).isPresent()) {
            tx.delete(TopicTables.PROGRESS, new Keys.OfResource(id));
        }
        tx.deleteRange(TopicTables.SUBSCRIPTIONS, key(0), key(-1L));
        tx.deleteRange(TopicTables.FORMER_SUBSCRIPTIONS, formerKey(0), formerKey(-1L));
        tx.deleteRange(TopicTables.ENDPOINTS, key(""), afterAll);
        tx.deleteRange(TopicTables.DEDUPLICATION, key(""), afterAll);
        tx.deleteRange(TopicTables.DEDUPLICATION_LOG, key(0), key(-1L));
        tx.deleteRange(TopicTables.UNCONFIRMED, new Keys.Due(id, 0, 0), new Keys.Due(id, Long.MAX_VALUE, 0));
        tx.deleteRange(TopicTables.REPLAYS, key(0), key(-1L));
        tx.deleteRange(TopicTables.ENTRIES, key(""), afterAll);
        removeBacklogs(tx, 0, -1L);
        // Nothing waits any more, so without a cleanup nothing is shared. Earlier formats must not touch these tables.
        if (nextCleanup(tx).isPresent()) {
            tx.deleteRange(TopicTables.CLEANUPS, new Keys.Due(id, 0, 0), new Keys.Due(id, Long.MAX_VALUE, 0));
            for (var table :
                    List.of(TopicTables.SHARED_PAYLOADS, TopicTables.PAYLOAD_USES, TopicTables.PAYLOAD_REFERENCES)) {
                tx.deleteRange(table, new Keys.InLine(id, 0, 0), new Keys.InLine(id, -1L, 0));
            }
        }
        if (!state.keys().equals(KeysCount.NONE)) {
            KeptKeys.clear(id, tx);
        }
        Journal.drop(tx, id);
    }

    /** Deletes the deliveries and attempts of a range of subscriptions. */
    void removeBacklogs(Tx tx, long from, long end) {
        tx.deleteRange(TopicTables.BACKLOGS, key(from), key(end));
        tx.deleteRange(TopicTables.WAITING, new Keys.DueInLine(id, from, 0, 0), new Keys.DueInLine(id, end, 0, 0));
        for (var table : List.of(TopicTables.OUTBOUND_MESSAGES, TopicTables.FAILED, TopicTables.ATTEMPTS)) {
            tx.deleteRange(table, new Keys.InLine(id, from, 0), new Keys.InLine(id, end, 0));
        }
    }
}
