package io.sluice.node.machine.topic;

import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.Limits;
import io.sluice.node.model.topic.DeliveryAttempt;
import io.sluice.node.model.topic.OutboundDelivery;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.topic.BacklogRow;
import io.sluice.node.state.topic.TopicTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Reads the deliveries and attempts of one subscription. */
record BacklogQueries(StoredTopic topic, SubscriptionVersion subscription, View view) {
    private static final int PAGE_MAX = 100;

    Reply status() {
        Keys.InResource key = topic.key(subscription.id());
        BacklogRow row = view.get(TopicTables.BACKLOGS, key).orElse(BacklogRow.EMPTY);
        return new TopicReply.SubscriptionStatus(
                subscription,
                topic.settings(),
                view.get(TopicTables.REPLAYS, key).isPresent(),
                row.waiting(),
                row.failed(),
                view.get(TopicTables.ATTEMPTS, key(row.lastAttempt())).stream().toList());
    }

    Reply due(TopicQuery.DueDeliveries query, long nowMillis) {
        Set<Long> skipped = new TreeSet<>(query.skipped());
        List<OutboundDelivery> due = new ArrayList<>();
        long[] nextMillis = {Long.MAX_VALUE};
        long[] bytes = {0};
        view.scan(
                TopicTables.WAITING,
                new Keys.DueInLine(topic.id(), subscription.id(), 0, 0),
                new Keys.DueInLine(topic.id(), subscription.id() + 1, 0, 0),
                (key, waiting) -> {
                    if (skipped.contains(waiting.number())) {
                        return true;
                    }
                    if (waiting.dueMillis() > nowMillis
                            || due.size() >= query.countMax()
                            || bytes[0] >= Limits.JOURNAL_READ_BYTES_MAX) {
                        nextMillis[0] = waiting.dueMillis();
                        return false;
                    }
                    bytes[0] += waiting.bytes();
                    return due.add(waiting);
                });
        return new TopicReply.DueDeliveries(
                subscription,
                topic.settings(),
                due,
                due.stream()
                        .map(waiting -> new OutboundPayloads(topic.id()).read(view, key(waiting.number())))
                        .toList(),
                nextMillis[0]);
    }

    Reply attempts(long after) {
        List<DeliveryAttempt> page = new ArrayList<>();
        long[] next = {0};
        view.scan(TopicTables.ATTEMPTS, key(after + 1), key(-1L), (key, attempt) -> {
            if (page.size() == PAGE_MAX) {
                next[0] = key.number() - 1;
                return false;
            }
            return page.add(attempt);
        });
        return new TopicReply.Attempts(page, next[0]);
    }

    private Keys.InLine key(long number) {
        return new Keys.InLine(topic.id(), subscription.id(), number);
    }
}
