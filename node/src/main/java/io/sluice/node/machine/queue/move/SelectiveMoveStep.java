package io.sluice.node.machine.queue.move;

import io.sluice.node.command.QueueCommand.Destination;
import io.sluice.node.command.QueueCommand.MoveSelected;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.departure.MessageRemoval;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.Traces;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.MessageSnapshot;
import io.sluice.node.model.queue.RedriveSource;
import io.sluice.node.model.queue.TraceEvent;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.MoveState;
import io.sluice.node.model.queue.browse.Selection;
import io.sluice.node.model.queue.browse.SelectiveMove;
import io.sluice.node.model.queue.browse.SelectivePass;
import io.sluice.node.state.queue.MoveRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One step of a move that selects its messages. Only the leader scans for them, so {@link #next} tells it where to
 * continue and how many may leave, and a command brings what it found. The command names where its scan started: if it
 * does not follow the step before, it does nothing.
 */
public final class SelectiveMoveStep {
    private final QueueLedger ledger;
    private final MessageRemoval removal;
    private final ApplyContext context;
    private final long number;
    private final MovedMessages moved;

    /** Whether the outbox channel is full, the entry may move no more, or the next source is new. */
    private boolean mustWait;

    private final List<String> targets = new ArrayList<>();

    public SelectiveMoveStep(QueueLedger ledger, MessageRemoval removal, ApplyContext context, long number) {
        this.ledger = ledger;
        this.removal = removal;
        this.context = context;
        this.number = number;
        this.moved = new MovedMessages(ledger, removal, context, number);
    }

    /** Where the leader must scan, and for how many messages; empty while none may leave. */
    public Optional<Reply> next(MoveRow row) {
        if (row.state() != MoveState.RUNNING || row.left() == 0) {
            Moves.put(ledger.queue(), number, Moves.ended(row, removal.available()), context);
            return Optional.empty();
        }
        if (context.nowMillis() >= context.downtimes().after(row.startedMillis(), Limits.MOVE_MILLIS_MAX)) {
            Moves.put(ledger.queue(), number, row.failed(Moves.TOO_LONG), context);
            return Optional.empty();
        }
        long most = most(row);
        context.moving(ledger.queue(), Moves.nextMillis(row));
        return most == 0
                ? Optional.empty()
                : Optional.of(
                        new QueueReply.SelectiveMoveStep(number, row.selection().orElseThrow(), (int) most));
    }

    private long paidMillis(MoveRow row) {
        return Math.max(row.paidMillis(), context.nowMillis() - MoveStep.CREDIT_MILLIS_MAX);
    }

    private long most(MoveRow row) {
        if (row.selection().orElseThrow().pass().notBeforeMillis() > context.nowMillis()) {
            return 0;
        }
        long allowed = (context.nowMillis() - paidMillis(row)) * Moves.perSecond(row) / 1000;
        return Math.min(allowed, Limits.MOVED_PER_ENTRY_MAX);
    }

    /** Moves the messages that the leader found; false if the same command must be repeated to reach them. */
    public boolean take(MoveSelected command, MoveRow row) {
        SelectiveMove selection = row.selection().orElseThrow();
        boolean follows = row.state() == MoveState.RUNNING
                && !selection.done()
                && selection.cursor().equals(command.from())
                && context.nowMillis() >= selection.pass().notBeforeMillis();
        if (!follows) {
            context.moving(ledger.queue(), Moves.nextMillis(row));
            return true;
        }
        targets.addAll(selection.targets());
        SkippedMessages skipped =
                new SkippedMessages(selection.pass(), context.moment().format());
        if (selection.isByExpression()
                && !removal.reach(
                        command.sequences().stream().filter(skipped::isMeant).toList())) {
            return false;
        }
        long most = most(row);
        int tried = 0;
        for (long sequence : command.sequences()) {
            if (mustWait || moved.hasFailed()) {
                break;
            }
            if (skipped.isMeant(sequence)) {
                attempt(sequence, row, most, skipped);
            }
            tried++;
        }
        moved.store(moved.counted(row, paidMillis(row)).picking(after(command, selection, skipped, tried - 1)));
        return true;
    }

    private void attempt(long sequence, MoveRow row, long most, SkippedMessages skipped) {
        // Only a move must keep the order of a message group.
        Optional<String> group = row.terms().discards() ? Optional.empty() : removal.group(sequence);
        boolean canTake = removal.canTake(sequence) || (removal.isDelayed(sequence) && takesDelayed(sequence, row));
        if (undoes(row) && removal.receives(sequence) > 0) {
            // Somebody has received it since the redrive that this one undoes.
            return;
        }
        if (canTake && moved.count() < most && !skipped.blocks(group, () -> removal.isFirstOfGroup(sequence))) {
            if (row.terms().discards()) {
                discard(sequence);
            } else {
                move(sequence, row);
            }
        } else if (canTake || removal.isHeldBack(sequence)) {
            skipped.passOver(group);
        }
    }

    /**
     * An undo and a deletion must not wait for the end of a delay, because consumers would get the message first. A
     * move would end the delay, so it takes only a message that waits for a retry.
     */
    private boolean takesDelayed(long sequence, MoveRow row) {
        return (undoes(row) && context.moment().format() >= Format.UNDO_OF_DELAYED)
                || row.terms().discards()
                || (row.isByExpression() && removal.receives(sequence) > 0);
    }

    private void discard(long sequence) {
        removal.remove(sequence);
        context.cleanup().spend(1);
        Traces.discarded(sequence, "expression", ledger, context);
        moved.discarded();
    }

    /**
     * Where the selection continues: before a message that must wait, otherwise after the scanned range.
     */
    private SelectiveMove after(MoveSelected command, SelectiveMove selection, SkippedMessages skipped, int last) {
        long nowMillis = context.nowMillis();
        SelectivePass pass =
                skipped.after(moved.count() > 0 ? nowMillis : selection.pass().progressMillis());
        if (mustWait) {
            BrowseCursor at =
                    SkippedMessages.before(command, command.sequences().get(last));
            return new SelectiveMove(
                    selection.filter(),
                    at,
                    selection.scanned() + last,
                    false,
                    targets,
                    moved.hasNewSource() ? pass : pass.waiting(nowMillis + Limits.OUTBOX_CHANNEL_RETRY_MILLIS));
        }
        SelectiveMove on = new SelectiveMove(
                selection.filter(), command.next(), selection.scanned() + command.scanned(), false, targets, pass);
        // The end of a scan alone does not end the pass: the scanning node may have seen fewer messages than there are.
        boolean over = skipped.endsPass()
                || command.next().reaches(pass.until())
                || (!command.more() && pass.until().equals(BrowseCursor.END));
        if (!over) {
            return on;
        }
        boolean inVain = nowMillis - pass.progressMillis() >= Limits.PASSES_MILLIS_MAX;
        return pass.passedOver() == 0 || inVain ? on.ended() : on.again(nowMillis + Limits.PASS_MILLIS);
    }

    private void move(long sequence, MoveRow row) {
        Optional<Destination> to = moved.destinationOf(sequence, row);
        if (to.isEmpty() || context.cleanup().isExhausted()) {
            mustWait = !moved.hasFailed();
            return;
        }
        Optional<RedriveSource> source = removal.redriven(sequence);
        MessageSnapshot taken = removal.take(sequence);
        context.cleanup().spendPayload(taken.payload().size());
        MessageSnapshot snapshot =
                undoes(row) && source.isPresent() ? source.get().snapshot().restoredDeadLetter(taken.payload()) : taken;
        Traces.left(taken, TraceEvent.Kind.MOVED, to.get().name(), ledger, context);
        if (!targets.contains(to.get().name()) && targets.size() < Limits.PICK_TARGETS_MAX) {
            targets.add(to.get().name());
        }
        moved.send(snapshot, to.get(), true);
    }

    /** Whether the move undoes another redrive. */
    private static boolean undoes(MoveRow row) {
        return row.selection()
                .flatMap(selection -> selection.filter().selection())
                .flatMap(Selection::broughtBy)
                .isPresent();
    }
}
