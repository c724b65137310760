package io.sluice.node.machine.topic;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicReply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.NamedValues;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.topic.DeliveryKind;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.WrittenPolicies;
import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.topic.TopicIndexRow;
import io.sluice.node.state.topic.TopicTables;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Makes, confirms, changes and ends subscriptions. Each change begins a new version at the next message, and the former
 * version stays until its messages are delivered. A version that gets no live messages begins never.
 */
final class SubscriptionRules {
    private static final long NEVER = Long.MAX_VALUE;

    /** Each expiry deletes several ranges of rows. */
    private static final int EXPIRED_MAX = 10;

    private static final int CLEANUP_ITEMS_PER_EXPIRY = 100;

    private final StoredTopic topic;
    private final ApplyContext context;
    private final Tx tx;
    private final Replays replays;

    SubscriptionRules(StoredTopic topic, ApplyContext context) {
        this.topic = topic;
        this.context = context;
        this.tx = context.tx();
        this.replays = new Replays(topic, context);
    }

    Reply subscribe(TopicCommand.Subscribe command) {
        Keys.TextIn endpoint = endpointKey(command.subscriber());
        Optional<SubscriptionVersion> existing =
                tx.get(TopicTables.ENDPOINTS, endpoint).flatMap(row -> topic.subscription(tx, row.number()));
        if (existing.isPresent()) {
            return NamedValues.agree(
                            WrittenPolicies.withoutTexts(stored(command.attributes())),
                            WrittenPolicies.withoutTexts(stored(existing.get().attributes())))
                    ? subscribed(existing.get(), !existing.get().isConfirmed())
                    : new Reply.Rejected(RejectionCode.ATTRIBUTES_DIFFER, "Subscription");
        }
        if (topic.state().subscriptions() >= Limits.SUBSCRIPTIONS_MAX) {
            return new Reply.Rejected(RejectionCode.TOO_MANY_SUBSCRIPTIONS);
        }
        SubscriptionVersion made = new SubscriptionVersion(
                topic.state().revision(),
                command.subscriber(),
                NamedValues.withoutEmpty(stored(command.attributes())),
                NEVER,
                NEVER);
        return tooManyFilters(filters(made)).or(() -> replays.restart(made)).orElseGet(() -> {
            tx.put(TopicTables.ENDPOINTS, endpoint, new TopicIndexRow(made.id()));
            topic.update(tx, state -> state.revised(1, 0, filters(made)));
            return subscribed(begin(made), command.subscriber().needsConfirmation());
        });
    }

    Reply configure(TopicCommand.ConfigureSubscription command) {
        return with(command.subscription(), before -> {
            SubscriptionVersion after = before.with(command.name(), stored(command.name(), command.value()))
                    .with(
                            SubscriptionVersion.REPLAY_ERROR,
                            command.name().equals(SubscriptionVersion.REPLAY_POLICY)
                                    ? ""
                                    : before.attribute(SubscriptionVersion.REPLAY_ERROR));
            return tooManyFilters(filters(after) - filters(before))
                    .or(() -> command.name().equals(SubscriptionVersion.REPLAY_POLICY)
                            ? replays.restart(after)
                            : Optional.empty())
                    .orElseGet(() -> {
                        revise(before, after);
                        return Reply.Done.DONE;
                    });
        });
    }

    Reply confirm(TopicCommand.ConfirmSubscription command) {
        String token = Long.toString(command.tokenMillis());
        return with(command.subscription(), before -> {
            if (before.isConfirmed()) {
                return before.attribute(SubscriptionVersion.TOKEN).equals(token)
                        ? Reply.Done.DONE
                        : new Reply.Rejected(RejectionCode.ALREADY_CONFIRMED);
            }
            revise(
                    before,
                    before.with(SubscriptionVersion.EXPIRY, "")
                            .with(SubscriptionVersion.TOKEN, token)
                            .with(SubscriptionVersion.AUTHENTICATED, command.authenticated() ? "" : "false"));
            context.undelivered(topic.id()); // its replay may have waited
            return Reply.Done.DONE;
        });
    }

    Reply deactivate(long id) {
        return with(id, before -> {
            if (before.isConfirmed()) {
                new Backlog(topic, id, context).clear();
                askToConfirm(before, DeliveryKind.UNSUBSCRIBE_CONFIRMATION);
            }
            return Reply.Done.DONE;
        });
    }

    Reply unsubscribe(long id) {
        topic.subscription(tx, id).ifPresent(version -> {
            end(version);
            new Backlog(topic, id, context).remove();
            tx.delete(TopicTables.SUBSCRIPTIONS, topic.key(id));
            tx.delete(TopicTables.REPLAYS, topic.key(id));
            tx.delete(TopicTables.ENDPOINTS, endpointKey(version.subscriber()));
            topic.update(tx, state -> state.revised(-1, -unconfirmed(version), -filters(version)));
        });
        return Reply.Done.DONE;
    }

    Reply advanceReplay(TopicCommand.AdvanceReplay command) {
        return with(command.subscription(), version -> {
            replays.advance(command);
            if (version.from() == NEVER && isLive(version)) {
                revise(version, version);
            }
            return Reply.Done.DONE;
        });
    }

    Reply failReplay(TopicCommand.FailReplay command) {
        return with(command.subscription(), version -> {
            tx.get(TopicTables.REPLAYS, topic.key(version.id()))
                    .filter(replay -> replay.id() == command.replay())
                    .ifPresent(replay -> {
                        tx.delete(TopicTables.REPLAYS, topic.key(version.id()));
                        // Live messages that wait behind the replay must not overtake the one that failed.
                        revise(
                                version.applying(NEVER, NEVER),
                                version.with(SubscriptionVersion.REPLAY_ERROR, command.reason()));
                    });
            return Reply.Done.DONE;
        });
    }

    void expireUnconfirmed() {
        for (int i = 0; i < EXPIRED_MAX; i++) {
            topic.nextExpiry(tx)
                    .filter(due -> due.dueMillis() <= context.runningMillis())
                    .ifPresent(due -> {
                        context.cleanup().spend(CLEANUP_ITEMS_PER_EXPIRY);
                        unsubscribe(due.number());
                    });
        }
    }

    private Reply subscribed(SubscriptionVersion version, boolean ask) {
        SubscriptionVersion now = ask ? askToConfirm(version, DeliveryKind.SUBSCRIPTION_CONFIRMATION) : version;
        // Replies are kept for retries, and a filter may be large.
        return new TopicReply.Subscribed(now.with(SubscriptionVersion.FILTER_POLICY, ""));
    }

    private SubscriptionVersion askToConfirm(SubscriptionVersion before, DeliveryKind kind) {
        Backlog backlog = new Backlog(topic, before.id(), context);
        // No quota refuses a repeated Subscribe. Each of the requests that already wait serves as well as this one.
        if (!backlog.isLarge()) {
            backlog.add(kind, Bytes.EMPTY);
        }
        SubscriptionVersion after = revise(
                before,
                before.with(SubscriptionVersion.AUTHENTICATED, "false")
                        .with(
                                SubscriptionVersion.EXPIRY,
                                Long.toString(context.runningMillis() + Limits.CONFIRMATION_MILLIS)));
        topic.scheduleSweep(context);
        return after;
    }

    private SubscriptionVersion revise(SubscriptionVersion before, SubscriptionVersion after) {
        end(before);
        topic.update(
                tx,
                state -> state.revised(0, unconfirmed(after) - unconfirmed(before), filters(after) - filters(before)));
        return begin(after);
    }

    private SubscriptionVersion begin(SubscriptionVersion version) {
        SubscriptionVersion begun =
                version.applying(isLive(version) ? topic.journal().next() : NEVER, NEVER);
        tx.put(TopicTables.SUBSCRIPTIONS, topic.key(version.id()), begun);
        if (!version.isConfirmed()) {
            tx.put(TopicTables.UNCONFIRMED, expiryKey(version), EmptyRow.MARK);
        }
        return begun;
    }

    private void end(SubscriptionVersion version) {
        long until = topic.journal().next();
        if (version.from() < until && !topic.journal().isEmpty()) {
            tx.insert(
                    TopicTables.FORMER_SUBSCRIPTIONS,
                    new Keys.InLine(topic.id(), until, version.id()),
                    version.applying(version.from(), until));
        }
        if (!version.isConfirmed()) {
            tx.delete(TopicTables.UNCONFIRMED, expiryKey(version));
        }
    }

    private boolean isLive(SubscriptionVersion version) {
        return version.isConfirmed()
                && version.replayUntilMillis() == NEVER
                && !replays.isCatchingUp(version.id())
                && version.attribute(SubscriptionVersion.REPLAY_ERROR).isEmpty();
    }

    private Reply with(long id, Function<SubscriptionVersion, Reply> rule) {
        return topic.subscription(tx, id).map(rule).orElse(StoredTopic.NO_SUBSCRIPTION);
    }

    private Optional<Reply> tooManyFilters(int more) {
        return topic.state().filters() + more > Limits.FILTER_POLICIES_MAX
                ? Optional.of(new Reply.Rejected(RejectionCode.TOO_MANY_FILTERS))
                : Optional.empty();
    }

    private Keys.Due expiryKey(SubscriptionVersion version) {
        return new Keys.Due(topic.id(), Long.parseLong(version.attribute(SubscriptionVersion.EXPIRY)), version.id());
    }

    private Keys.TextIn endpointKey(Subscriber subscriber) {
        return topic.endpointKey(subscriber.protocol(), subscriber.endpoint());
    }

    private static int filters(SubscriptionVersion version) {
        return version.attributes().containsKey(SubscriptionVersion.FILTER_POLICY) ? 1 : 0;
    }

    private static int unconfirmed(SubscriptionVersion version) {
        return version.isConfirmed() ? 0 : 1;
    }

    /** As on AWS, a filter is kept and compared without blanks. */
    private String stored(String name, String value) {
        return name.equals(SubscriptionVersion.FILTER_POLICY)
                        && context.moment().format() >= Format.COMPACT_FILTERS
                ? WrittenPolicies.compact(value)
                : value;
    }

    private SortedMap<String, String> stored(SortedMap<String, String> attributes) {
        SortedMap<String, String> stored = new TreeMap<>(attributes);
        stored.replaceAll(this::stored);
        return stored;
    }
}
