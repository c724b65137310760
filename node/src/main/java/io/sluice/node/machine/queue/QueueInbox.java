package io.sluice.node.machine.queue;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.OutboxRules;
import io.sluice.node.machine.queue.departure.DeadLetters;
import io.sluice.node.machine.queue.fifo.FifoArrivals;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.move.Moves;
import io.sluice.node.machine.relocation.Residences;
import io.sluice.node.machine.relocation.Routes;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.MessageSnapshot;
import io.sluice.node.model.queue.RedriveId;
import java.util.Optional;

/** Delivers messages from other queues to those of this tablet, and handles the outcome of those sent. */
public final class QueueInbox implements OutboxRules {
    @Override
    public boolean arrive(OutboxMessage outboxMessage, TabletId from, ApplyContext context) {
        if (!(outboxMessage instanceof OutboxMessage.Message message)) {
            return false;
        }
        Optional<QueueLedger> to = QueueLedger.of(context, message.to())
                .filter(any -> Residences.takes(context.tx(), message, from, context.nowMillis()));
        to.ifPresent(ledger -> arrive(message, from, ledger, context));
        return to.isPresent();
    }

    private static void arrive(OutboxMessage.Message message, TabletId from, QueueLedger to, ApplyContext context) {
        if (message.isDeadLetter()) {
            IncomingMessages.deadLetter(message.snapshot(), message.from(), from, message.fromName(), to, context);
        } else {
            Optional<RedriveId> by =
                    message.picked() ? Optional.of(new RedriveId(message.from(), message.move())) : Optional.empty();
            IncomingMessages.moved(message.snapshot(), by, message.fromName(), to, context);
        }
    }

    /** Redirects this message and later ones: their queue has relocated, or is deleted and another has its name. */
    @Override
    public void redirected(OutboxMessage outboxMessage, TabletCommand.Replacement to, ApplyContext context) {
        if (!(outboxMessage instanceof OutboxMessage.Message message)) {
            return;
        }
        if (message.isDeadLetter()) {
            DeadLetters.inherited(message.from(), message.to(), to.resource(), to.tablet(), context);
        } else {
            Moves.inherited(message, to.resource(), to.tablet(), context);
        }
        if (context.redirect(message, to) && !message.isDeadLetter()) {
            Moves.settled(message, false, context);
        }
    }

    /** A refused message returns to the queue that it left, unless that queue is gone as well. */
    @Override
    public void settled(OutboxMessage outboxMessage, boolean refused, ApplyContext context) {
        if (!(outboxMessage instanceof OutboxMessage.Message message)) {
            return;
        }
        new Routes(context.tx(), message).left(message.residence(), refused);
        Optional<QueueLedger> home = QueueLedger.of(context, message.from());
        // A message that became a dead letter because its own time to live was over is not returned, but dropped.
        if (refused && home.isPresent() && !message.snapshot().history().isOver(context.runningMillis())) {
            giveBack(message, home.get(), context);
        }
        if (!message.isDeadLetter()) {
            Moves.settled(message, refused, context);
        } else if (refused) {
            DeadLetters.refused(message.from(), message.to(), context);
        }
    }

    private static void giveBack(OutboxMessage.Message message, QueueLedger home, ApplyContext context) {
        MessageSnapshot snapshot = message.snapshot();
        if (home.settings().isFifo() && snapshot.place().isPresent()) {
            FifoArrivals.returned(snapshot, message.toName(), home, context);
        } else {
            IncomingMessages.restore(snapshot, message.toName(), home, context);
        }
    }
}
