package io.sluice.node.machine.queue.standard;

import io.sluice.node.machine.queue.departure.MessageLifetimes;
import io.sluice.node.machine.queue.departure.MessageRemoval;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.model.Invariant;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.MessageSnapshot;
import io.sluice.node.model.queue.RedriveSource;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.MessageRow;
import io.sluice.node.state.queue.MessageStateRow;
import io.sluice.node.state.queue.QueueTables;
import java.util.List;
import java.util.Optional;

/** Removes visible messages from one standard queue and returns them with their full history. */
public final class StandardMessageRemoval implements MessageRemoval, MessageLifetimes.Exit {
    private static final MessageStateRow NEVER_HELD = new MessageStateRow(MessageStateRow.State.RETURNED, 0, 0, 0, 0);

    private static final int REACHED_PER_ENTRY_MAX = 2_000;

    private final QueueLedger ledger;
    private final HeldMessages held;
    private final Tx tx;

    public StandardMessageRemoval(QueueLedger ledger, HeldMessages held, Tx tx) {
        this.ledger = ledger;
        this.held = held;
        this.tx = tx;
    }

    @Override
    public MessageOrigin origin(long sequence) {
        MessageRow message = message(sequence);
        ledger.cleanup().spendPayload(message.payload().size());
        return message.origin().orElseGet(() -> MessageOrigin.at(ledger.queue(), sequence, message.first()));
    }

    /** Removes a message that has a held row. */
    MessageSnapshot take(long sequence, MessageStateRow row) {
        MessageSnapshot snapshot = snapshot(sequence, message(sequence), row);
        held.remove(sequence, row);
        return snapshot;
    }

    /** A returned message, else the first one never received, else one from a tenant or priority backlog. */
    @Override
    public Optional<Long> next() {
        if (ledger.returned() > 0) {
            long[] found = new long[1];
            tx.scan(
                    QueueTables.RETURNED,
                    new Keys.InResource(ledger.queue(), ledger.returnFloor()),
                    new Keys.InResource(ledger.queue(), ledger.nextReturn()),
                    (key, row) -> {
                        found[0] = row.sequence();
                        ledger.setReturnFloor(key.number());
                        return false;
                    });
            Invariant.check(found[0] != 0, "the queue has as many returned messages as it counts");
            return Optional.of(found[0]);
        }
        return ledger.cursor() < ledger.nextSequence() ? Optional.of(ledger.cursor()) : stranded();
    }

    /**
     * The first message of the highest priority that has one without a tenant or with a tenant that is not throttled.
     */
    private Optional<Long> stranded() {
        if (ledger.backlogged() == 0) {
            return Optional.empty();
        }
        Tenants tenants = Tenants.open(ledger, tx);
        tenants.save();
        for (int priority = Limits.PRIORITY_MAX; priority >= 0; priority--) {
            Tenants.PriorityBacklog loose = tenants.loose(priority);
            if (loose.count > 0) {
                return Optional.of(held.visible().first(loose, priority, 1).get(0));
            }
            Optional<Tenant> tenant = tenants.next(priority);
            if (tenant.isPresent()) {
                return Optional.of(
                        held.visible().first(tenant.get(), priority, 1).get(0));
            }
        }
        return Optional.empty();
    }

    @Override
    public MessageSnapshot takeNext(long sequence) {
        if (sequence != ledger.cursor()) {
            return take(
                    sequence,
                    held.get(sequence)
                            .orElseThrow(
                                    () -> new IllegalStateException("a returned message is not held: " + sequence)));
        }
        MessageSnapshot snapshot = snapshot(sequence, message(sequence), NEVER_HELD);
        ledger.stored().delete(tx, sequence);
        ledger.takeFresh();
        return snapshot;
    }

    @Override
    public long available() {
        ledger.saveTenants();
        return ledger.available();
    }

    @Override
    public void remove(long sequence) {
        held.get(sequence).ifPresent(row -> held.remove(sequence, row));
    }

    @Override
    public MessageSnapshot take(long sequence) {
        return take(
                sequence,
                held.get(sequence)
                        .orElseThrow(() -> new IllegalStateException("a message that ends is not held: " + sequence)));
    }

    /**
     * Messages that were never received are a range without gaps. So those up to the last one wanted get rows of their
     * own, in their order, as if they had been returned.
     */
    @Override
    public boolean reach(List<Long> sequences) {
        long last = sequences.stream()
                .mapToLong(Long::longValue)
                .filter(sequence -> sequence >= ledger.cursor() && sequence < ledger.nextSequence())
                .max()
                .orElse(0);
        long count = Math.clamp(last + 1 - ledger.cursor(), 0, ledger.cleanup().limit(REACHED_PER_ENTRY_MAX));
        for (int i = 0; i < count; i++) {
            held.show(ledger.takeFresh(), NEVER_HELD);
        }
        ledger.cleanup().spend(count);
        return ledger.cursor() > last;
    }

    @Override
    public boolean canTake(long sequence) {
        return held.find(sequence)
                .filter(row -> row.state() == MessageStateRow.State.RETURNED)
                .isPresent();
    }

    @Override
    public boolean isHeldBack(long sequence) {
        return held.find(sequence)
                .filter(row -> row.state() != MessageStateRow.State.RETURNED)
                .isPresent();
    }

    @Override
    public boolean isDelayed(long sequence) {
        return held.find(sequence)
                .filter(row -> row.state() == MessageStateRow.State.DELAYED)
                .isPresent();
    }

    @Override
    public long receives(long sequence) {
        return held.get(sequence).map(MessageStateRow::receives).orElse(0L);
    }

    /** Standard queues do not order messages by group. */
    @Override
    public Optional<String> group(long sequence) {
        return Optional.empty();
    }

    @Override
    public Optional<RedriveSource> redriven(long sequence) {
        return message(sequence).source();
    }

    private MessageSnapshot snapshot(long sequence, MessageRow message, MessageStateRow row) {
        return new MessageSnapshot(
                message.origin().orElseGet(() -> MessageOrigin.at(ledger.queue(), sequence, message.first())),
                message.sentMillis(),
                row.leases(),
                row.firstReceivedMillis(),
                row.lastReceivedMillis(),
                message.payload(),
                Optional.empty(),
                row.history(),
                Optional.empty(),
                row.rank().tenant() == 0
                        ? ""
                        : Tenants.open(ledger, tx).of(row.rank().tenant()).name,
                row.rank().priority());
    }

    private MessageRow message(long sequence) {
        return tx.get(QueueTables.MESSAGES, new Keys.InResource(ledger.queue(), sequence))
                .orElseThrow(() -> new IllegalStateException("a visible message is not there: " + sequence));
    }
}
