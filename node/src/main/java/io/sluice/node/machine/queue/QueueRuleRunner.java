package io.sluice.node.machine.queue;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.departure.MessageLifetimes;
import io.sluice.node.machine.queue.fifo.FifoQueue;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.QueueLevel;
import io.sluice.node.machine.queue.ledger.Retention;
import io.sluice.node.machine.queue.ledger.Traces;
import io.sluice.node.machine.queue.standard.HeldMessages;
import io.sluice.node.machine.queue.standard.StandardMessageRemoval;
import io.sluice.node.model.ResourceId;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Runs the rule for a queue's kind, then stores the changes and reports what the queue can deliver. */
final class QueueRuleRunner {
    private QueueRuleRunner() {}

    /** Runs the rule for the queue's kind, if there is such a queue, and traces what it did. */
    static Reply run(
            QueueCommand command,
            ApplyContext context,
            Function<FifoQueue, Reply> inFifo,
            BiFunction<QueueLedger, HeldMessages, Reply> inStandard) {
        return run(command.queue(), context, inFifo, inStandard, (reply, ledger) -> {
            if (ledger.traceMillis() > 0) {
                Traces.note(command, reply, ledger, context);
            }
        });
    }

    /** Runs a rule that no user requested, so it is not traced. */
    static Reply run(
            ResourceId queue,
            ApplyContext context,
            Function<FifoQueue, Reply> inFifo,
            BiFunction<QueueLedger, HeldMessages, Reply> inStandard) {
        return run(queue, context, inFifo, inStandard, (reply, ledger) -> {});
    }

    private static Reply run(
            ResourceId queue,
            ApplyContext context,
            Function<FifoQueue, Reply> inFifo,
            BiFunction<QueueLedger, HeldMessages, Reply> inStandard,
            BiConsumer<Reply, QueueLedger> noted) {
        Optional<QueueLedger> found = QueueLedger.of(context, queue);
        if (found.isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING, "");
        }
        QueueLedger ledger = found.get();
        if (ledger.settings().isFifo()) {
            FifoQueue fifo = FifoQueue.open(ledger, context);
            Reply reply = inFifo.apply(fifo);
            fifo.close();
            noted.accept(reply, ledger);
            return reply;
        }
        Reply reply = inStandard.apply(ledger, new HeldMessages(ledger, context.tx(), context.nowMillis()));
        QueueLevel.storeAndReport(ledger, context);
        noted.accept(reply, ledger);
        return reply;
    }

    /** Removes expired messages, a bounded number; false when some may be left. */
    static boolean expire(QueueLedger ledger, HeldMessages held, ApplyContext context) {
        boolean allOver =
                MessageLifetimes.expire(ledger, new StandardMessageRemoval(ledger, held, context.tx()), context);
        return new Retention(ledger, held, context.tx(), context.nowMillis()).expire() && allOver;
    }
}
