package io.sluice.node.machine.queue.fifo;

import io.sluice.node.command.QueueCommand.Receive;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.departure.DeadLetters;
import io.sluice.node.machine.queue.ledger.DeliveryQuota;
import io.sluice.node.machine.queue.ledger.LeaseChange;
import io.sluice.node.machine.queue.ledger.ReceiveBatch;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.DeadLetterInfo;
import io.sluice.node.model.queue.GroupPolicy;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.ThrottleReason;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.FifoEntryRow;
import io.sluice.node.state.queue.FifoEntryRow.State;
import io.sluice.node.state.queue.FifoMemoryRow;
import io.sluice.node.state.queue.FifoTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Leases messages of a FIFO queue: as many as wanted from the group that has been ready longest, then from the next. A
 * group delivers, in order, the messages before its first one in flight.
 */
final class FifoDeliveries {
    private final FifoLedger ledger;
    private final FifoGroups groups;
    private final FifoMessages messages;
    private final FifoMemory memory;
    private final FifoMessageRemoval departures;
    private final DeadLetters deadLetters;
    private final Tx tx;
    private final long nowMillis;
    /** Messages that this receive reached and did not deliver. */
    private long away;
    /** Name that the consumer gave; empty if none. */
    private String consumer = "";

    /**
     * Whether limits of a group held back messages that seemed available: {@code narrowed} in the current pass, {@code
     * keptBack} in the whole receive.
     */
    private boolean narrowed;

    private boolean keptBack;

    FifoDeliveries(FifoQueue queue, ApplyContext context) {
        this.ledger = queue.ledger();
        this.groups = queue.groups();
        this.messages = queue.messages();
        this.memory = queue.memory();
        this.departures = new FifoMessageRemoval(queue, context.tx());
        this.deadLetters = new DeadLetters(ledger.base(), context);
        this.tx = context.tx();
        this.nowMillis = context.nowMillis();
    }

    Reply receive(Receive command) {
        consumer = command.consumer();
        long dueMillis = nowMillis
                + command.visibilityMillis()
                        .orElseGet(() -> ledger.base().settings().visibilityMillis());
        return repeated(command.attemptId(), dueMillis).orElseGet(() -> first(command, dueMillis));
    }

    /** Repeats a remembered attempt with renewed leases, if none of its messages has changed since. */
    private Optional<Reply> repeated(String attemptId, long dueMillis) {
        Optional<FifoMemoryRow> known = attemptId.isEmpty() ? Optional.empty() : memory.attempt(attemptId);
        if (known.isEmpty()) {
            return Optional.empty();
        }
        FifoMemoryRow attempt = known.get();
        List<FifoEntryRow> rows = new ArrayList<>();
        for (Receipt receipt : attempt.receipts()) {
            messages.find(receipt.sequence())
                    .filter(row -> messages.holds(row, receipt.lease()) && row.dueMillis() == attempt.dueMillis())
                    .ifPresent(rows::add);
        }
        if (rows.size() < attempt.receipts().size()) {
            return Optional.empty();
        }
        // All messages of an attempt were received at the same time.
        long latestMillis = rows.get(0).lastReceivedMillis() + Limits.VISIBILITY_MILLIS_MAX;
        long untilMillis = Math.min(dueMillis, latestMillis);
        ReceiveBatch batch = new ReceiveBatch(rows.size());
        for (int i = 0; i < rows.size(); i++) {
            Receipt receipt = attempt.receipts().get(i);
            messages.extend(
                    receipt.sequence(),
                    rows.get(i),
                    new LeaseChange(untilMillis, rows.get(i).history(), ""));
            batch.again(
                    receipt.sequence(),
                    receipt.lease(),
                    rows.get(i).firstReceivedMillis(),
                    rows.get(i).history());
        }
        memory.extended(attemptId, attempt, untilMillis);
        return Optional.of(batch.reply());
    }

    private Reply first(Receive command, long dueMillis) {
        long room = ledger.base().settings().inFlightMax() - ledger.base().withConsumers();
        DeliveryQuota quota = ledger.base().allowance(nowMillis);
        int wanted = (int) Math.max(0, Math.min(command.messagesMax(), Math.min(room, quota.messages())));
        ReceiveBatch batch = new ReceiveBatch(wanted);
        boolean goesOn = wanted > 0;
        // After a change to stricter limits, any number of groups may be ready and have nothing to give.
        int throttledLeft = ledger.base().cleanup().limit(Integer.MAX_VALUE);
        while (goesOn) {
            // Messages that were returned or removed just now may have made groups ready.
            groups.save();
            long before = away;
            narrowed = false;
            for (FifoGroup group : groups.ready(batch.missing())) {
                int missing = batch.missing();
                take(group, batch, dueMillis);
                if (batch.missing() == missing) {
                    throttledLeft--;
                    ledger.base().cleanup().spend(1);
                }
            }
            // Where a group delivered less than expected, continue with others.
            goesOn = (away > before || narrowed)
                    && throttledLeft > 0
                    && away < Limits.MOVED_PER_ENTRY_MAX
                    && batch.missing() > 0
                    && !deadLetters.isFull();
        }
        boolean byOwner = quota.messages() == 0 || quota.messages() < room;
        ThrottleReason limit = byOwner ? quota.reason() : ThrottleReason.QUEUE_IN_FLIGHT;
        boolean held = batch.missing() == 0 && wanted < command.messagesMax() && groups.haveMore();
        ThrottleReason otherwise = wanted > 0 && batch.missing() > 0 && (throttled() || keptBack)
                ? ThrottleReason.GROUPS
                : ThrottleReason.NOTHING;
        QueueReply.Received reply = batch.reply(held ? limit : otherwise);
        ledger.base()
                .setDelivery(DeliveryQuota.after(
                        ledger.base().delivery(), reply.messages().size(), nowMillis));
        if (!command.attemptId().isEmpty() && !reply.messages().isEmpty() && dueMillis > nowMillis) {
            memory.received(
                    command.attemptId(),
                    reply.messages().stream()
                            .map(one -> new Receipt(one.sequence(), one.lease()))
                            .toList(),
                    dueMillis);
        }
        return reply;
    }

    private boolean throttled() {
        groups.save();
        return ledger.hasShut();
    }

    private void take(FifoGroup group, ReceiveBatch batch, long dueMillis) {
        // Messages leased in this receive block nothing: the rest of the group goes to the same receiver.
        long end = group.leased.floor();
        boolean free = group.leased.isEmpty();
        int before = batch.missing();
        int enough = before - (int) Math.min(before, groups.allowance(group).messages());
        boolean goesOn = true;
        while (goesOn && batch.missing() > enough) {
            List<Long> sequences = returned(group, Math.min(end, group.freshFloor()), batch.missing() - enough);
            goesOn = !sequences.isEmpty();
            for (int i = 0; goesOn && i < sequences.size(); i++) {
                goesOn = give(group, sequences.get(i), batch, dueMillis);
            }
            if (sequences.isEmpty()) {
                // Fresh messages come after any that is in flight.
                goesOn = free && group.fresh > 0 && give(group, group.firstFresh, batch, dueMillis);
            }
        }
        groups.pay(group, before - batch.missing());
        boolean kept = enough > 0 && batch.missing() == enough && group.fresh + group.returned.count() > 0;
        narrowed |= kept;
        keptBack |= kept;
    }

    /** What to do with a message that could be leased. */
    private enum Fate {
        LEASE,
        MOVE,
        PARK
    }

    /**
     * Leases a message, moves it to the dead letters or parks its group; false when the group delivers nothing more.
     */
    private boolean give(FifoGroup group, long sequence, ReceiveBatch batch, long dueMillis) {
        FifoEntryRow row = messages.get(sequence)
                .orElseThrow(() -> new IllegalStateException("a group has a message that is gone: " + sequence));
        if (mayBeAtLimit(row) && ledger.base().cleanup().isExhausted()) {
            return false;
        }
        Fate fate = fate(group, sequence, row);
        if (fate == Fate.LEASE) {
            FifoEntryRow leased = messages.lease(sequence, row, dueMillis, consumer);
            batch.add(sequence, leased.leases(), leased.firstReceivedMillis(), leased.history());
            return true;
        }
        away++;
        // Only the first message of a group may leave, so that dead letters keep the order of their group.
        if (group.leased.floor() < sequence || deadLetters.isFull()) {
            return false;
        }
        if (fate == Fate.PARK) {
            // Beyond the limit on one entry, the next receive does the rest.
            group.parkedMillis = away <= Limits.MOVED_PER_ENTRY_MAX ? nowMillis : 0;
            return false;
        }
        deadLetters.move(departures.take(sequence, row), DeadLetterInfo.Cause.RECEIVES);
        return true;
    }

    /** Receives in other queues do not count, and only the payload's row tells those. */
    private boolean mayBeAtLimit(FifoEntryRow row) {
        return ledger.policy.isMet(row.receives()) || deadLetters.reachesLimit(row.receives());
    }

    private Fate fate(FifoGroup group, long sequence, FifoEntryRow row) {
        GroupPolicy policy = ledger.policy;
        if (row.history().rejected() && deadLetters.isPossible()) {
            return Fate.MOVE;
        }
        if (!mayBeAtLimit(row)) {
            return Fate.LEASE;
        }
        long here = row.receives() - departures.origin(sequence).receivesBefore();
        long counted = sequence == group.forgiven ? Math.min(here, row.receives() - group.forgivenLeases) : here;
        if (policy.isMet(counted)) {
            if (policy.action() == GroupPolicy.Action.PARK) {
                return Fate.PARK;
            }
            if (deadLetters.isPossible()) {
                return Fate.MOVE;
            }
        }
        return deadLetters.takes(here) ? Fate.MOVE : Fate.LEASE;
    }

    /** The first returned messages before a sequence, up to {@code most}. */
    private List<Long> returned(FifoGroup group, long end, int most) {
        if (group.returned.isEmpty() || group.returned.floor() >= end) {
            return List.of();
        }
        List<Long> sequences = new ArrayList<>();
        long number = FifoTables.line(group.number, State.RETURNED);
        tx.scan(
                FifoTables.LINES,
                new Keys.InLine(ledger.queue(), number, group.returned.floor()),
                new Keys.InLine(ledger.queue(), number, end),
                (key, empty) -> {
                    sequences.add(key.number());
                    return sequences.size() < most;
                });
        return sequences;
    }
}
