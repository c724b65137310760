package io.sluice.node.machine.topic;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicReply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.topic.AttemptOutcome;
import io.sluice.node.model.topic.AttemptReport;
import io.sluice.node.model.topic.DeliveryAttempt;
import io.sluice.node.model.topic.DeliveryKind;
import io.sluice.node.model.topic.OutboundDelivery;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.topic.BacklogRow;
import io.sluice.node.state.topic.TopicTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Changes the waiting deliveries, the failed ones and the listed attempts of one subscription. */
final class Backlog {
    private static final int BYTES_MIN = 1024;
    private static final long DAY_MILLIS = 86_400_000;
    private static final long AT_ONCE = 1;

    private final StoredTopic topic;
    private final long subscription;
    private final ApplyContext context;
    private final Tx tx;
    private final OutboundPayloads payloads;
    private BacklogRow row;

    Backlog(StoredTopic topic, long subscription, ApplyContext context) {
        this.topic = topic;
        this.subscription = subscription;
        this.context = context;
        this.tx = context.tx();
        this.payloads = new OutboundPayloads(topic.id());
        this.row = tx.get(TopicTables.BACKLOGS, topic.key(subscription)).orElse(BacklogRow.EMPTY);
    }

    boolean isFull() {
        return hasSizeLimits() && isLarge();
    }

    boolean isLarge() {
        return row.waitingBytes() >= Limits.OUTBOUND_BYTES_MAX;
    }

    private boolean hasSizeLimits() {
        return context.moment().format() < Format.KEPT_DELIVERIES;
    }

    /** Adds the items that it has not taken before; false if there are some and it is full. */
    boolean take(long replay, List<DeliveryItem> items, Bytes suffix) {
        if (replay > row.replay()) {
            save(row.withReplay(replay).withNextReplayed(0));
        }
        long next = replay == 0 ? row.nextLive() : replay == row.replay() ? row.nextReplayed() : Long.MAX_VALUE;
        List<DeliveryItem> fresh =
                items.stream().filter(item -> item.number() >= next).toList();
        if (fresh.isEmpty() || isFull()) {
            return fresh.isEmpty();
        }
        fresh.forEach(item -> add(item, suffix));
        long after = fresh.get(fresh.size() - 1).number() + 1;
        save(replay == 0 ? row.withNextLive(after) : row.withNextReplayed(after));
        return true;
    }

    /** Adds a delivery that is due now, and returns its number. */
    long add(DeliveryKind kind, Bytes payload) {
        long number = addWaiting(kind, payload.size());
        payloads.store(context, key(number), payload);
        return number;
    }

    private void add(DeliveryItem item, Bytes suffix) {
        if (context.moment().format() >= Format.SHARED_PAYLOADS && topic.state().subscriptions() > 1) {
            long number = addWaiting(DeliveryKind.NOTIFICATION, item.payload().size() + suffix.size());
            payloads.storeShared(context, key(number), item, suffix);
        } else {
            add(DeliveryKind.NOTIFICATION, item.payload().concat(suffix));
        }
    }

    private long addWaiting(DeliveryKind kind, int bytes) {
        long number = row.lastNumber() + 1;
        row = row.withLastNumber(number);
        OutboundDelivery delivery =
                new OutboundDelivery(number, kind, context.nowMillis(), 0, Math.max(BYTES_MIN, bytes));
        // An inserted row that is delivered soon leaves no tombstone for later reads to skip.
        tx.insert(TopicTables.WAITING, dueKey(delivery), delivery);
        countWaiting(delivery);
        return number;
    }

    /** Ignores a report that is not for the next attempt of a waiting delivery, so reports may be repeated. */
    void report(AttemptReport report) {
        DeliveryAttempt attempt = report.attempt();
        if (report.number() == 0) {
            list(attempt);
            return;
        }
        Keys.DueInLine key = new Keys.DueInLine(topic.id(), subscription, report.dueMillis(), report.number());
        tx.get(TopicTables.WAITING, key)
                .filter(waiting -> waiting.attempts() + 1 == attempt.attempt())
                .ifPresent(waiting -> {
                    tx.delete(TopicTables.WAITING, key);
                    count(-1, 0, waiting);
                    list(attempt);
                    if (attempt.outcome() == AttemptOutcome.RETRYING) {
                        reschedule(waiting.scheduled(report.retryMillis(), attempt.attempt()));
                    } else if (attempt.outcome() == AttemptOutcome.FAILED
                            && waiting.kind() == DeliveryKind.NOTIFICATION) {
                        keepFailed(waiting.scheduled(context.nowMillis(), attempt.attempt()));
                    } else {
                        payloads.delete(tx, key(waiting.number()));
                    }
                });
    }

    Reply redeliver(long sinceMillis, long after) {
        if (isFull()) {
            return new Reply.Rejected(RejectionCode.BACKLOG_FULL);
        }
        List<OutboundDelivery> page = failed(after, Limits.PAGE_MAX);
        List<OutboundDelivery> chosen = page.stream()
                .filter(failed -> failed.dueMillis() >= sinceMillis)
                .toList();
        for (OutboundDelivery failed : chosen) {
            forget(failed);
            reschedule(failed.scheduled(context.nowMillis(), 0));
        }
        return new TopicReply.Redelivered(
                chosen.size(),
                page.size() < Limits.PAGE_MAX ? 0 : page.get(page.size() - 1).number());
    }

    void remove() {
        if (!row.equals(BacklogRow.EMPTY)) {
            topic.removeBacklogs(tx, subscription, subscription + 1);
            if (!payloads.sharing(tx, subscription, row.lastNumber(), 1).isEmpty()) {
                scheduleCleanup(AT_ONCE, row.lastNumber());
            }
            topic.update(tx, state -> state.withOutbound(state.outbound() - row.waiting()));
        }
    }

    /** Drops everything, including the messages that are published and not yet taken. */
    void clear() {
        remove();
        save(BacklogRow.EMPTY
                .withLastNumber(row.lastNumber())
                .withNextLive(topic.journal().next()));
    }

    /** Does a part of a cleanup that is due, and removes it when nothing is left. Returns the rows that it took. */
    int cleanUp(Keys.Due cleanup, int rowsMax) {
        long dropped = tx.get(TopicTables.CLEANUPS, cleanup).orElseThrow();
        List<Keys.InLine> done;
        if (dropped > 0) {
            done = payloads.sharing(tx, subscription, dropped, rowsMax);
            done.forEach(delivery -> payloads.release(tx, delivery));
        } else {
            List<OutboundDelivery> expired = failed(0, rowsMax).stream()
                    .filter(failed -> context.downtimes().after(failed.dueMillis(), Limits.FAILED_KEPT_MILLIS)
                            < context.nowMillis())
                    .toList();
            expired.forEach(this::forget);
            done = expired.stream().map(failed -> key(failed.number())).toList();
            done.forEach(delivery -> payloads.delete(tx, delivery));
        }
        if (done.size() < rowsMax) {
            tx.delete(TopicTables.CLEANUPS, cleanup);
        }
        return done.size();
    }

    private void scheduleCleanup(long dueMillis, long dropped) {
        Keys.Due key = new Keys.Due(topic.id(), dueMillis, subscription);
        if (!tx.get(TopicTables.CLEANUPS, key).equals(Optional.of(dropped))) {
            tx.put(TopicTables.CLEANUPS, key, dropped);
            topic.scheduleSweep(context);
        }
    }

    private void reschedule(OutboundDelivery delivery) {
        tx.put(TopicTables.WAITING, dueKey(delivery), delivery);
        countWaiting(delivery);
    }

    private void countWaiting(OutboundDelivery delivery) {
        count(1, 0, delivery);
        context.outbound(topic.id(), subscription);
    }

    private void keepFailed(OutboundDelivery delivery) {
        tx.put(TopicTables.FAILED, key(delivery.number()), delivery);
        count(0, 1, delivery);
        if (context.moment().format() >= Format.EXPIRING_FAILURES) {
            // One cleanup for the failures of a day.
            scheduleCleanup(((context.runningMillis() + Limits.FAILED_KEPT_MILLIS) / DAY_MILLIS + 1) * DAY_MILLIS, 0);
        }
        // One large failure can displace a thousand small ones. What this one leaves, the next failures displace.
        long after = 0;
        for (int left = context.cleanup().limit(Integer.MAX_VALUE);
                left > 0 && hasSizeLimits() && row.failedBytes() > Limits.FAILED_BYTES_MAX;
                left--) {
            OutboundDelivery oldest = failed(after, 1).get(0);
            after = oldest.number();
            context.cleanup().spend(1);
            forget(oldest);
            payloads.delete(tx, key(oldest.number()));
        }
    }

    private void forget(OutboundDelivery failed) {
        tx.delete(TopicTables.FAILED, key(failed.number()));
        count(0, -1, failed);
    }

    private List<OutboundDelivery> failed(long after, int countMax) {
        List<OutboundDelivery> found = new ArrayList<>();
        tx.scan(
                TopicTables.FAILED,
                key(after + 1),
                key(-1L),
                (key, failed) -> found.add(failed) && found.size() < countMax);
        return found;
    }

    private void list(DeliveryAttempt attempt) {
        long position = row.lastAttempt() + 1;
        tx.insert(TopicTables.ATTEMPTS, key(position), attempt);
        if (position > Limits.LISTED_ATTEMPTS_MAX) {
            tx.delete(TopicTables.ATTEMPTS, key(position - Limits.LISTED_ATTEMPTS_MAX));
        }
        save(row.withLastAttempt(position));
    }

    private void count(int toWaiting, int toFailed, OutboundDelivery delivery) {
        save(row.counted(toWaiting, toFailed, delivery.bytes()));
        topic.update(tx, state -> state.withOutbound(state.outbound() + toWaiting));
    }

    private void save(BacklogRow changed) {
        row = changed;
        tx.put(TopicTables.BACKLOGS, topic.key(subscription), changed);
    }

    private Keys.DueInLine dueKey(OutboundDelivery delivery) {
        return new Keys.DueInLine(topic.id(), subscription, delivery.dueMillis(), delivery.number());
    }

    private Keys.InLine key(long number) {
        return new Keys.InLine(topic.id(), subscription, number);
    }
}
