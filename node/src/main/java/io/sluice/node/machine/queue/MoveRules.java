package io.sluice.node.machine.queue;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.departure.MessageRemoval;
import io.sluice.node.machine.queue.fifo.FifoMessageRemoval;
import io.sluice.node.machine.queue.fifo.FifoQueue;
import io.sluice.node.machine.queue.fifo.FifoRules;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.move.MoveStep;
import io.sluice.node.machine.queue.move.Moves;
import io.sluice.node.machine.queue.move.SelectiveMoveStep;
import io.sluice.node.machine.queue.standard.StandardMessageRemoval;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.queue.MoveRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The rules of moves out of standard and FIFO queues. */
final class MoveRules {
    private MoveRules() {}

    static Reply start(QueueCommand.StartMove command, ApplyContext context) {
        Function<FifoQueue, Reply> inFifo = fifo -> {
            FifoRules.settle(fifo);
            return Moves.start(command, fifo.ledger().base(), context);
        };
        return QueueRuleRunner.run(command, context, inFifo, (ledger, held) -> {
            QueueRuleRunner.expire(ledger, held, context);
            held.settle();
            return Moves.start(command, ledger, context);
        });
    }

    static Reply cancel(QueueCommand.CancelMove command, ApplyContext context) {
        return QueueRuleRunner.run(
                command,
                context,
                fifo -> Moves.cancel(command, context),
                (ledger, held) -> Moves.cancel(command, context));
    }

    static Optional<Reply> goOn(ResourceId resource, ApplyContext context) {
        Optional<Long> running = Moves.running(context.tx(), resource);
        if (running.isEmpty()) {
            // The leader asks because it missed the end of the move.
            context.moving(resource, Long.MAX_VALUE);
            return Optional.empty();
        }
        MoveRow move = Moves.get(context.tx(), resource, running.get()).orElseThrow();
        List<Reply> told = new ArrayList<>();
        onDepartures(resource, context, (ledger, removal) -> {
            if (move.selection().isPresent()) {
                new SelectiveMoveStep(ledger, removal, context, running.get())
                        .next(move)
                        .ifPresent(told::add);
            } else {
                new MoveStep(ledger, removal, context, running.get()).take(move);
            }
        });
        if (context.isIdle(resource)) {
            // Nothing was moved, because messages past their retention may be left; the move continues after they are
            // removed.
            Moves.put(resource, running.get(), move, context);
        }
        return told.stream().findFirst();
    }

    static Reply picked(QueueCommand.MoveSelected command, ApplyContext context) {
        Optional<MoveRow> move = Moves.running(context.tx(), command.queue())
                .filter(number -> number == command.number())
                .flatMap(number -> Moves.get(context.tx(), command.queue(), number))
                .filter(row -> row.selection().isPresent());
        boolean[] reached = {true};
        move.ifPresent(row -> onDepartures(
                command.queue(),
                context,
                (ledger, removal) -> reached[0] =
                        new SelectiveMoveStep(ledger, removal, context, command.number()).take(command, row)));
        return reached[0] ? Reply.Done.DONE : new QueueReply.NotReached();
    }

    /** Runs a step on a queue after processing what is due, unless messages past their retention may be left. */
    private static void onDepartures(
            ResourceId resource, ApplyContext context, BiConsumer<QueueLedger, MessageRemoval> leave) {
        Function<FifoQueue, Reply> inFifo = fifo -> {
            if (FifoRules.settle(fifo)) {
                leave.accept(fifo.ledger().base(), new FifoMessageRemoval(fifo, context.tx()));
            }
            return Reply.Done.DONE;
        };
        QueueRuleRunner.run(resource, context, inFifo, (ledger, held) -> {
            boolean freshEnough = QueueRuleRunner.expire(ledger, held, context);
            held.settle();
            if (freshEnough) {
                leave.accept(ledger, new StandardMessageRemoval(ledger, held, context.tx()));
            }
            return Reply.Done.DONE;
        });
    }
}
