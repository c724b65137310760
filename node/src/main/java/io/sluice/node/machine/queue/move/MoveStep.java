package io.sluice.node.machine.queue.move;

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
    private final MovedMessages moved;
    private long bytesLeft = Limits.MOVED_BYTES_PER_ENTRY_MAX;

    public MoveStep(QueueLedger ledger, MessageRemoval removal, ApplyContext context, long number) {
        this.ledger = ledger;
        this.removal = removal;
        this.context = context;
        this.number = number;
        this.moved = new MovedMessages(ledger, removal, context, number);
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
        while (moved.count() < most && bytesLeft > 0 && !context.cleanup().isExhausted() && moveOne(row)) {
            // The condition does the work.
        }
        moved.store(moved.counted(row, paidMillis));
    }

    /** Moves one message; false when none can be moved now. */
    private boolean moveOne(MoveRow row) {
        Optional<Long> sequence = removal.next();
        Optional<Destination> to = sequence.flatMap(next -> moved.destinationOf(next, row));
        if (to.isEmpty()) {
            return false;
        }
        MessageSnapshot snapshot = removal.takeNext(sequence.orElseThrow());
        Traces.left(snapshot, TraceEvent.Kind.MOVED, to.get().name(), ledger, context);
        bytesLeft -= snapshot.payload().size();
        context.cleanup().spendPayload(snapshot.payload().size());
        moved.send(snapshot, to.get(), false);
        return true;
    }
}
