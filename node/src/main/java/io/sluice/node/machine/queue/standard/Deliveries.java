package io.sluice.node.machine.queue.standard;

import io.sluice.node.command.QueueCommand.Receive;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.departure.DeadLetters;
import io.sluice.node.machine.queue.ledger.DeliveryQuota;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.ReceiveBatch;
import io.sluice.node.model.Invariant;
import io.sluice.node.model.queue.DeadLetterInfo;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.ThrottleReason;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.MessageStateRow;
import io.sluice.node.state.queue.QueueTables;
import java.util.ArrayList;
import java.util.List;

/**
 * Leases messages of a standard queue. Returned and fresh messages alternate, so that neither a message that always
 * fails nor a flood of new ones starves the others. Returned messages go in the order of their return, so that one that
 * always fails does not starve other returned ones.
 */
public final class Deliveries implements FairDeliveries.Leases {
    private final QueueLedger ledger;
    private final HeldMessages held;
    private final ApplyContext context;
    private final DeadLetters deadLetters;
    private final StandardMessageRemoval departures;
    private String consumer = "";

    public Deliveries(QueueLedger ledger, HeldMessages held, ApplyContext context) {
        this.ledger = ledger;
        this.held = held;
        this.context = context;
        this.deadLetters = new DeadLetters(ledger, context);
        this.departures = new StandardMessageRemoval(ledger, held, context.tx());
    }

    public Reply receive(Receive command) {
        held.settle();
        DeliveryQuota quota = ledger.allowance(context.nowMillis());
        if (quota.messages() == 0) {
            return new QueueReply.Received(List.of(), ledger.visible() > 0 ? quota.reason() : ThrottleReason.NOTHING);
        }
        long room = ledger.settings().inFlightMax() - ledger.leased();
        if (room <= 0) {
            return command.waitMode().waits(ledger.settings().waitMillis())
                    ? new QueueReply.Received(List.of(), ledger.withheldAtLimit())
                    : new Reply.Rejected(
                            RejectionCode.IN_FLIGHT_LIMIT,
                            Long.toString(ledger.settings().inFlightMax()));
        }
        long dueMillis =
                context.nowMillis() + command.visibilityMillis().orElseGet(ledger.settings()::visibilityMillis);
        int wanted = (int) Math.min(command.messagesMax(), Math.min(room, quota.messages()));
        ReceiveBatch batch = new ReceiveBatch(wanted);
        consumer = command.consumer();
        if (ledger.backlogged() == 0) {
            leasePlain(wanted, dueMillis, batch);
        } else {
            new FairDeliveries(ledger, held, this, context.tx()).lease(dueMillis, batch);
        }
        ledger.countReceive();
        ledger.setDelivery(DeliveryQuota.after(ledger.delivery(), wanted - batch.missing(), context.nowMillis()));
        return batch.reply(withheld(command, wanted, batch, quota, room));
    }

    /**
     * Why more messages were held back: limits set by the owner for the queue or its groups, or the in-flight limit
     * that every queue has.
     */
    private ThrottleReason withheld(Receive command, int wanted, ReceiveBatch batch, DeliveryQuota quota, long room) {
        boolean full = batch.missing() == 0;
        if (full && wanted == quota.messages() && wanted < command.messagesMax() && ledger.visible() > 0) {
            return quota.reason();
        }
        if (full && wanted == room && wanted < command.messagesMax()) {
            return ledger.withheldAtLimit();
        }
        ledger.saveTenants();
        return batch.missing() > 0 && ledger.throttled() > 0 ? ThrottleReason.GROUPS : ThrottleReason.NOTHING;
    }

    private void leasePlain(int wanted, long dueMillis, ReceiveBatch batch) {
        long fresh = ledger.nextSequence() - ledger.cursor();
        int shareOfReturned = fresh == 0 ? wanted : wanted - (int) Math.min(fresh, wanted / 2);
        if (wanted == 1 && fresh > 0 && ledger.returned() > 0) {
            shareOfReturned = (int) (ledger.receives() & 1);
        }
        leaseReturned(shareOfReturned, dueMillis, batch);
        leaseFresh(batch.missing(), dueMillis, batch);
        leaseReturned(batch.missing(), dueMillis, batch);
    }

    @Override
    public boolean hasPlain() {
        return ledger.cursor() < ledger.nextSequence() || (ledger.returned() > 0 && !deadLetters.isFull());
    }

    @Override
    public void leaseOnePlain(long turn, long dueMillis, ReceiveBatch batch) {
        int before = batch.missing();
        boolean fresh = ledger.cursor() < ledger.nextSequence();
        if (!fresh || turn % 2 == 0) {
            leaseReturned(1, dueMillis, batch);
        }
        if (fresh && batch.missing() == before) {
            leaseFresh(1, dueMillis, batch);
        }
    }

    @Override
    public boolean leaseBacklogged(long sequence, long dueMillis, ReceiveBatch batch) {
        MessageStateRow row = held.get(sequence)
                .orElseThrow(() -> new IllegalStateException("a visible message is not held: " + sequence));
        if (mustWait(row)) {
            return false;
        }
        if (!isDead(sequence, row)) {
            add(sequence, held.leaseReturned(sequence, row, dueMillis, consumer), batch);
            return true;
        }
        if (deadLetters.isFull()) {
            return false;
        }
        deadLetters.move(departures.take(sequence, row), DeadLetterInfo.Cause.RECEIVES);
        return true;
    }

    private void leaseFresh(int count, long dueMillis, ReceiveBatch batch) {
        long end = Math.min(ledger.nextSequence(), ledger.cursor() + count);
        while (ledger.cursor() < end) {
            long sequence = ledger.takeFresh();
            add(sequence, held.leaseFresh(sequence, dueMillis, consumer), batch);
        }
    }

    /** Leases up to {@code count} returned messages; those received too often are moved away and do not count. */
    private void leaseReturned(int count, long dueMillis, ReceiveBatch batch) {
        int enough = batch.missing() - count;
        while (batch.missing() > enough && ledger.returned() > 0 && !deadLetters.isFull()) {
            for (long sequence : returned(batch.missing() - enough)) {
                MessageStateRow row = held.get(sequence)
                        .orElseThrow(() -> new IllegalStateException("a returned message is not held: " + sequence));
                if (mustWait(row)) {
                    return;
                }
                if (!isDead(sequence, row)) {
                    add(sequence, held.leaseReturned(sequence, row, dueMillis, consumer), batch);
                } else if (deadLetters.isFull()) {
                    return;
                } else {
                    deadLetters.move(departures.take(sequence, row), DeadLetterInfo.Cause.RECEIVES);
                }
                ledger.setReturnFloor(row.returnNumber() + 1);
            }
        }
    }

    /** Of the messages that were returned first, moves those without attempts left. Leases nothing. */
    public void collectDeadLetters() {
        if (ledger.returned() == 0 || !deadLetters.isPossible()) {
            return;
        }
        List<Long> first = returned(ledger.cleanup().limit());
        ledger.cleanup().spend(first.size());
        for (long sequence : first) {
            MessageStateRow row = held.get(sequence).orElseThrow();
            if (!deadLetters.isFull() && isDead(sequence, row)) {
                deadLetters.move(departures.take(sequence, row), DeadLetterInfo.Cause.RECEIVES);
            }
        }
    }

    /** Moves the rejected ones of these messages to the dead-letter queue, as many as this command may. */
    public void moveRejected(List<Receipt> receipts) {
        for (Receipt receipt : receipts) {
            held.find(receipt.sequence())
                    .filter(row -> row.history().rejected() && deadLetters.isPossible() && !deadLetters.isFull())
                    .ifPresent(row ->
                            deadLetters.move(departures.take(receipt.sequence(), row), DeadLetterInfo.Cause.RECEIVES));
        }
    }

    /** Only its payload's row may tell whether a message is dead, and this entry has read enough of those. */
    private boolean mustWait(MessageStateRow row) {
        return deadLetters.reachesLimit(row.receives()) && ledger.cleanup().isExhausted();
    }

    private boolean isDead(long sequence, MessageStateRow row) {
        if (row.history().rejected() && deadLetters.isPossible()) {
            return true;
        }
        return deadLetters.reachesLimit(row.receives())
                && deadLetters.takes(
                        QueueTables.arrived(sequence)
                                ? row.receives() - departures.origin(sequence).receivesBefore()
                                : row.receives());
    }

    private List<Long> returned(int count) {
        List<Long> sequences = new ArrayList<>(count);
        context.tx()
                .scan(
                        QueueTables.RETURNED,
                        new Keys.InResource(ledger.queue(), ledger.returnFloor()),
                        new Keys.InResource(ledger.queue(), ledger.nextReturn()),
                        (key, row) -> {
                            sequences.add(row.sequence());
                            return sequences.size() < count;
                        });
        Invariant.check(!sequences.isEmpty(), "the queue has as many returned messages as it counts");
        return sequences;
    }

    private static void add(long sequence, MessageStateRow row, ReceiveBatch batch) {
        batch.add(sequence, row.leases(), row.firstReceivedMillis(), row.history());
    }
}
