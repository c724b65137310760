package io.sluice.node.machine.queue.move;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueCommand.Destination;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.fifo.FifoLedger;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.relocation.Routes;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.MoveState;
import io.sluice.node.model.queue.browse.SelectiveMove;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.MoveRow;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.RunningMoveRow;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Moves of messages out of queues (AWS: message move tasks): what starts, stops and ends them. A queue has one running
 * move at a time. It moves no more messages than were visible when it started, so that it ends even if its messages
 * come back as dead letters.
 */
public final class Moves {
    /** AWS's failure reason when the destination queue is deleted. */
    static final String NO_DESTINATION = "AWS.SimpleQueueService.NonExistentQueue";

    /** AWS's failure reason when messages should return to their source and one is not a dead letter. */
    static final String NO_SOURCE = "CouldNotDetermineMessageSource";

    /** Failure reason when a move has lasted as long as AWS allows. */
    static final String TOO_LONG = "TimedOut";

    private Moves() {}

    /** Starts a move; what is due in the queue must have been processed. */
    public static Reply start(QueueCommand.StartMove command, QueueLedger ledger, ApplyContext context) {
        Tx tx = context.tx();
        if (running(tx, command.queue()).isPresent()) {
            return new Reply.Rejected(RejectionCode.MOVE_UNDER_WAY, "");
        }
        SortedMap<Long, MoveRow> kept = kept(tx, command.queue());
        long number = kept.isEmpty() ? 1 : kept.lastKey() + 1;
        while (kept.size() >= Limits.MOVES_KEPT_MAX) {
            tx.delete(QueueTables.MOVES, key(command.queue(), kept.firstKey()));
            kept.remove(kept.firstKey());
        }
        MoveRow row = MoveRow.begin(
                new MoveRow.Terms(
                        command.destination(),
                        command.perSecond(),
                        context.nowMillis(),
                        ledger.visible(),
                        command.creator(),
                        command.discards()),
                command.picks()
                        .map(filter -> SelectiveMove.begin(
                                context.moment().format() >= Format.MOVES_BY_EXPRESSION
                                        ? filter.pinnedAt(context.nowMillis())
                                        : filter,
                                end(ledger).atMost(command.until().orElse(BrowseCursor.END)),
                                context.nowMillis())));
        tx.insert(QueueTables.MOVES, key(command.queue(), number), row);
        tx.put(QueueTables.RUNNING_MOVES, new Keys.OfResource(command.queue()), new RunningMoveRow(number));
        context.moving(command.queue(), nextMillis(row));
        context.send(TabletId.CATALOG, new OutboxMessage.Moving(command.queue(), true));
        return new QueueReply.MoveStarted(number);
    }

    /** The position after the last message of a queue. */
    private static BrowseCursor end(QueueLedger ledger) {
        return new BrowseCursor(ledger.nextSequence(), ledger.arrivalsNext(), ledger.nextDelayed());
    }

    /** Stops a running move; AWS accepts the handle of a task only while it runs. */
    public static Reply cancel(QueueCommand.CancelMove command, ApplyContext context) {
        Optional<MoveRow> row = running(context.tx(), command.queue())
                .filter(number -> number == command.number())
                .flatMap(number -> get(context.tx(), command.queue(), number))
                .filter(move -> move.state() == MoveState.RUNNING);
        if (row.isEmpty()) {
            return new Reply.Rejected(RejectionCode.MOVE_MISSING, "");
        }
        MoveState state = row.get().underWay() > 0 ? MoveState.CANCELLING : MoveState.CANCELLED;
        put(command.queue(), command.number(), row.get().in(state), context);
        return new QueueReply.MoveCancelled(row.get().moved());
    }

    /** Handles the outcome of a moved message that went to another tablet: delivered, or refused and returned. */
    public static void settled(OutboxMessage.Message message, boolean refused, ApplyContext context) {
        Optional<MoveRow> row = get(context.tx(), message.from(), message.move());
        if (row.isEmpty()) {
            return;
        }
        MoveRow counted = row.get().counted(refused ? 0 : 1, -1, row.get().paidMillis());
        boolean fails = refused && counted.state().isUnderWay();
        long available = QueueLedger.of(context, message.from())
                .map(ledger -> available(context.tx(), ledger))
                .orElse(0L);
        put(
                message.from(),
                message.move(),
                fails ? counted.failed(NO_DESTINATION) : ended(counted, available),
                context);
    }

    /** Redirects a move that has one destination for all messages to the queue that has the destination's name now. */
    public static void inherited(
            OutboxMessage.Message message, ResourceId replacement, TabletId tablet, ApplyContext context) {
        get(context.tx(), message.from(), message.move())
                .filter(row -> row.destination()
                        .filter(to -> to.queue().equals(message.to()))
                        .isPresent())
                .ifPresent(row -> context.tx()
                        .put(
                                QueueTables.MOVES,
                                key(message.from(), message.move()),
                                row.to(new Destination(replacement, tablet, message.toName()))));
    }

    /**
     * What a move could take now. A group delivers nothing behind a message in flight, and the move ends without those.
     */
    private static long available(View view, QueueLedger ledger) {
        return ledger.settings().isFifo() ? FifoLedger.of(view, ledger).offered() : ledger.available();
    }

    /** The move in its final state if nothing is left to do, otherwise unchanged. */
    static MoveRow ended(MoveRow row, long available) {
        if (row.underWay() > 0) {
            return row;
        }
        return switch (row.state()) {
            case RUNNING ->
                row.left() == 0 || (available == 0 && row.selection().isEmpty()) ? row.in(MoveState.COMPLETED) : row;
            case CANCELLING -> row.in(MoveState.CANCELLED);
            case COMPLETED, CANCELLED, FAILED -> row;
        };
    }

    /** Stores a move, and reports when it continues, if it does. */
    public static void put(ResourceId queue, long number, MoveRow row, ApplyContext context) {
        context.tx().put(QueueTables.MOVES, key(queue, number), row);
        if (row.state().isUnderWay()) {
            context.moving(queue, nextMillis(row));
        } else if (running(context.tx(), queue).filter(one -> one == number).isPresent()) {
            context.tx().delete(QueueTables.RUNNING_MOVES, new Keys.OfResource(queue));
            context.moving(queue, Long.MAX_VALUE);
            context.send(TabletId.CATALOG, new OutboxMessage.Moving(queue, false));
        }
    }

    /**
     * Log time at which a move can take the next message; {@link Long#MAX_VALUE} while it only waits for outbox
     * messages.
     */
    public static long nextMillis(MoveRow row) {
        if (row.state() != MoveState.RUNNING || (row.left() == 0 && row.underWay() > 0)) {
            return Long.MAX_VALUE;
        }
        long paidMillis = row.left() == 0 ? row.paidMillis() : row.paidMillis() + costMillis(row, 1);
        return Math.max(
                paidMillis,
                row.selection()
                        .map(selection -> selection.pass().notBeforeMillis())
                        .orElse(0L));
    }

    /** For how long so many messages use up the rate of a move. */
    static long costMillis(MoveRow row, long messages) {
        int perSecond = perSecond(row);
        return (messages * 1000 + perSecond - 1) / perSecond;
    }

    static int perSecond(MoveRow row) {
        if (row.perSecond() > 0) {
            return row.perSecond();
        }
        // Dead letters return to consumers that have just failed, so they have a limit by default.
        return row.isByExpression() ? Limits.RATE_MESSAGES_MAX : Limits.MOVES_PER_SECOND_MAX;
    }

    /** Number of the running move of a queue. */
    public static Optional<Long> running(View view, ResourceId queue) {
        return view.get(QueueTables.RUNNING_MOVES, new Keys.OfResource(queue)).map(RunningMoveRow::number);
    }

    public static Optional<MoveRow> get(View view, ResourceId queue, long number) {
        return view.get(QueueTables.MOVES, key(queue, number));
    }

    /** The stored moves of a queue, by number. */
    public static SortedMap<Long, MoveRow> kept(View view, ResourceId queue) {
        SortedMap<Long, MoveRow> kept = new TreeMap<>();
        view.scan(QueueTables.MOVES, key(queue, 0), key(queue, -1L), (key, row) -> {
            kept.put(key.number(), row);
            return true;
        });
        return kept;
    }

    /** Removes all moves of a deleted queue. */
    public static void drop(ResourceId queue, ApplyContext context) {
        context.tx().deleteRange(QueueTables.MOVES, key(queue, 0), key(queue, -1L));
        if (running(context.tx(), queue).isPresent()) {
            context.tx().delete(QueueTables.RUNNING_MOVES, new Keys.OfResource(queue));
            context.moving(queue, Long.MAX_VALUE);
        }
    }

    private static Keys.InResource key(ResourceId queue, long number) {
        return new Keys.InResource(queue, number);
    }

    /** The queue that a message is a dead letter of, if it is one. */
    static Optional<Destination> source(MessageOrigin origin) {

        return origin.source().equals(MessageOrigin.NO_QUEUE)
                ? Optional.empty()
                : Optional.of(new Destination(origin.source(), origin.sourceTablet(), origin.sourceName()));
    }

    /** Whether a move must wait because its destination is on another tablet and the outbox channel is full. */
    static boolean isChannelFull(ResourceId from, Destination to, View view) {
        return Routes.isFull(view, from, to.queue(), to.tablet())
                && QueueLedger.of(view, to.queue()).isEmpty();
    }
}
