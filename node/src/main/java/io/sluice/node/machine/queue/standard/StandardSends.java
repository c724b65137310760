package io.sluice.node.machine.queue.standard;

import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.departure.MessageLifetimes;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.Retention;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.MessageHistory;
import io.sluice.node.model.queue.MessageSnapshot;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.MessageRow;
import io.sluice.node.state.queue.MessageStateRow;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.Rank;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Appends messages to one standard queue. A message that is visible at once and has no tenant, no time to live of its
 * own and the default priority goes to the first sequence space, where a cursor separates received messages from those
 * never received. Every other message goes to the second space and has a row for its state.
 */
public final class StandardSends {
    private final QueueLedger ledger;
    private final HeldMessages held;
    private final Retention retention;

    private final ApplyContext context;

    public StandardSends(QueueLedger ledger, ApplyContext context) {
        this(ledger, new HeldMessages(ledger, context.tx(), context.nowMillis()), context);
    }

    public StandardSends(QueueLedger ledger, HeldMessages held, ApplyContext context) {
        this.ledger = ledger;
        this.held = held;
        this.context = context;

        retention = new Retention(ledger, held, context.tx(), context.nowMillis());
    }

    /** Appends a message, or rejects it. */
    public Reply send(Outgoing message) {
        return ledger.settings().refusal(message).orElseGet(() -> new QueueReply.SentOne(append(message)));
    }

    /** Appends a message without checking it; returns its sequence. */
    public long append(Outgoing message) {
        return append(
                new MessageRow(context.nowMillis(), message.payload()),
                message.delayMillis().orElseGet(ledger.settings()::delayMillis),
                message.ttlMillis(),
                message.groupId(),
                message.priority());
    }

    /**
     * Appends a message that is visible at once and has a held row, so that it can be removed at any time; returns its
     * sequence.
     */
    public long show(MessageRow row, String tenant, int priority) {
        long sequence = QueueTables.DELAYED_SPACE | ledger.takeDelayedNumber();
        ledger.stored().insert(context.tx(), sequence, row);
        ledger.setLate(retention.sent(ledger.late(), sequence));
        Rank rank = rank(tenant, priority);
        held.show(
                sequence,
                new MessageStateRow(MessageStateRow.State.RETURNED, 0, 0, 0, 0, 0, MessageHistory.PLAIN, rank));
        return sequence;
    }

    private Rank rank(String tenant, int priority) {
        boolean plain = tenant.isEmpty() && priority == Limits.PRIORITY_DEFAULT;
        return plain ? Rank.PLAIN : Tenants.open(ledger, context.tx()).rank(tenant, priority);
    }

    /**
     * Appends a message whose row has the current time; returns its sequence.
     *
     * @param tenant name; empty for none
     */
    public long append(MessageRow row, long delayMillis, OptionalLong ttlMillis, String tenant, int priority) {
        Rank rank = rank(tenant, priority);

        if (rank.isPlain() && delayMillis == 0 && ttlMillis.isEmpty()) {
            long sequence = ledger.takeSequence();
            ledger.stored().insert(context.tx(), sequence, row);
            ledger.setPrompt(retention.sent(ledger.prompt(), sequence));
            return sequence;
        }
        MessageHistory history = MessageLifetimes.ofNew(ttlMillis, delayMillis, context);
        long sequence = QueueTables.DELAYED_SPACE | ledger.takeDelayedNumber();
        ledger.stored().insert(context.tx(), sequence, row);
        ledger.setLate(retention.sent(ledger.late(), sequence));
        if (delayMillis == 0) {
            held.show(sequence, new MessageStateRow(MessageStateRow.State.RETURNED, 0, 0, 0, 0, 0, history, rank));
        } else {
            held.delay(sequence, context.nowMillis() + delayMillis, history, rank);
        }
        return sequence;
    }

    /** Adds a message from another queue, which keeps its identity, send time and receive count. */
    public void arrive(MessageSnapshot snapshot) {
        long sequence = QueueTables.ARRIVED_SPACE | ledger.takeArrivalNumber();
        ledger.stored()
                .insert(
                        context.tx(),
                        sequence,
                        new MessageRow(snapshot.sentMillis(), snapshot.payload(), Optional.of(snapshot.origin())));
        MessageStateRow row = new MessageStateRow(
                MessageStateRow.State.RETURNED,
                snapshot.receiveCount(),
                snapshot.firstReceivedMillis(),
                snapshot.lastReceivedMillis(),
                0,
                0,
                snapshot.history(),
                arrivalRank(snapshot),
                context.moment().format() >= Format.ARRIVAL_TIMES ? snapshot.sentMillis() : 0);
        held.show(sequence, row);
        context.tx()
                .insert(
                        QueueTables.ARRIVALS,
                        new Keys.Due(ledger.queue(), snapshot.sentMillis(), sequence),
                        EmptyRow.MARK);
        ledger.countArrival(snapshot.sentMillis());
    }

    private Rank arrivalRank(MessageSnapshot snapshot) {
        return snapshot.group().isEmpty()
                ? new Rank(0, snapshot.priority())
                : Tenants.open(ledger, context.tx()).rank(snapshot.group(), snapshot.priority());
    }
}
