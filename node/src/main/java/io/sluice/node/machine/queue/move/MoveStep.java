package io.sluice.node.machine.queue.move;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.QueueCommand.Destination;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.departure.MessageRemoval;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.Traces;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.MessageSnapshot;
import io.sluice.node.model.queue.TraceEvent;
import io.sluice.node.model.queue.browse.MoveState;
import io.sluice.node.state.queue.MoveRow;
import java.util.Optional;

/**
 * One step of a move: takes as many messages out of the queue as the move's rate, by log time, and the limits on one
 * entry allow. A step that is proposed twice, or by a former leader, finds the rate used up.
 */
public final class MoveStep {
    /** A move catches up on unused rate for at most this long. */
    static final long CREDIT_MILLIS_MAX = 1_000;

    private final QueueLedger ledger;
    private final MessageRemoval removal;
    private final ApplyContext context;
    private final long number;
    private long bytesLeft = Limits.MOVED_BYTES_PER_ENTRY_MAX;
    private long arrived;
    private long left;
    private String failure = "";
    private Optional<String> newSource = Optional.empty();

    public MoveStep(QueueLedger ledger, MessageRemoval removal, ApplyContext context, long number) {
        this.ledger = ledger;
        this.removal = removal;
        this.context = context;
        this.number = number;
    }

    public void take(MoveRow row) {
        if (row.state() != MoveState.RUNNING) {
            context.moving(ledger.queue(), Moves.nextMillis(row));
            return;
        }
        if (context.nowMillis() >= context.downtimes().after(row.startedMillis(), Limits.MOVE_MILLIS_MAX)) {
            Moves.put(ledger.queue(), number, row.failed(Moves.TOO_LONG), context);
            return;
        }
        long paidMillis = Math.max(row.paidMillis(), context.nowMillis() - CREDIT_MILLIS_MAX);
        long allowed = (context.nowMillis() - paidMillis) * Moves.perSecond(row) / 1000;
        long most = Math.min(Math.min(allowed, row.left()), context.cleanup().limit(Limits.MOVED_PER_ENTRY_MAX));
        while (arrived + left < most && bytesLeft > 0 && !context.cleanup().isExhausted() && moveOne(row)) {
            // The condition does the work.
        }
        MoveRow counted = newSource
                .map(row::withSource)
                .orElse(row)
                .counted(arrived, left, paidMillis + Moves.costMillis(row, arrived + left));
        MoveRow after = failure.isEmpty() ? Moves.ended(counted, removal.available()) : counted.failed(failure);
        Moves.put(ledger.queue(), number, after, context);
    }

    /** Moves one message; false when none can be moved now. */
    private boolean moveOne(MoveRow row) {
        Optional<Long> sequence = removal.next();
        if (sequence.isEmpty()) {
            return false;
        }
        Optional<Destination> to = row.destination().or(() -> Moves.source(removal.origin(sequence.get())));
        if (to.isEmpty()) {
            failure = Moves.NO_SOURCE;
            return false;
        }

        // The edge refuses a move to the queue itself; two ledgers of one queue must never be open.
        boolean itself = to.get().queue().equals(ledger.queue());
        if (itself) {
            failure = Moves.NO_DESTINATION;
            return false;
        }
        if (!row.mayReturnTo(to.get().name())) {
            newSource = Optional.of(to.get().name());
            return false;
        }
        if (Moves.isChannelFull(to.get(), context.tx())) {
            return false;
        }
        MessageSnapshot snapshot = removal.takeNext(sequence.get());
        Traces.left(snapshot, TraceEvent.Kind.MOVED, to.get().name(), ledger, context);
        bytesLeft -= snapshot.payload().size();
        context.cleanup().spendPayload(snapshot.payload().size());
        OutboxMessage message = new OutboxMessage.Message(
                ledger.queue(),
                ledger.settings().row().name(),
                to.get().queue(),
                number,
                snapshot,
                false,
                to.get().name());
        if (context.deliver(to.get().tablet(), message)) {
            arrived++;
        } else {
            left++;
        }
        return true;
    }
}
