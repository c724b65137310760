package io.sluice.node.machine.queue;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.departure.MessageLifetimes;
import io.sluice.node.machine.queue.fifo.FifoQueue;
import io.sluice.node.machine.queue.fifo.FifoRules;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.SendKeys;
import io.sluice.node.machine.queue.ledger.Traces;
import io.sluice.node.machine.queue.move.Moves;
import io.sluice.node.machine.queue.schedule.ScheduleStore;
import io.sluice.node.machine.queue.standard.Tenants;
import io.sluice.node.machine.relocation.Routes;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.FifoTables;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.TenantTables;
import io.sluice.node.state.tablet.RelocationTables;
import java.util.Optional;
import java.util.function.Function;

/** Purges and deletes queues. */
final class QueueRemoval {
    private QueueRemoval() {}

    static Reply purge(QueueCommand.Purge command, ApplyContext context) {
        Function<FifoQueue, Reply> inFifo = fifo -> {
            Reply reply = purge(fifo.ledger().base(), command.early(), context);
            if (reply.equals(Reply.Done.DONE)) {
                FifoRules.purge(fifo, context.tx());
            }
            return reply;
        };
        return QueueRuleRunner.run(command, context, inFifo, (ledger, held) -> purge(ledger, command.early(), context));
    }

    private static Reply purge(QueueLedger ledger, boolean early, ApplyContext context) {
        boolean again = ledger.purgedMillis() != 0
                && context.nowMillis() < ledger.purgedMillis() + Limits.PURGE_INTERVAL_MILLIS;
        if (again && !early) {
            return new Reply.Rejected(
                    RejectionCode.PURGE_IN_PROGRESS, ledger.settings().row().name());
        }
        clear(ledger, context.tx());
        ledger.purged();
        SendKeys.clear(ledger, context.tx());
        MessageLifetimes.clear(ledger, context.tx());

        return Reply.Done.DONE;
    }

    static void drop(ResourceId resource, ApplyContext context) {
        Keys.OfResource key = new Keys.OfResource(resource);
        Optional<QueueLedger> ledger = QueueLedger.of(context, resource);
        if (ledger.isPresent()) {
            clear(ledger.get(), context.tx());
            SendKeys.clear(ledger.get(), context.tx());
            MessageLifetimes.clear(ledger.get(), context.tx());
            FifoRules.clear(resource, context.tx());
            context.tx().delete(FifoTables.STATES, key);
            context.tx().delete(QueueTables.SETTINGS, key);
            context.tx().delete(QueueTables.STATES, key);
            context.tx().delete(TenantTables.STATES, key);
            context.tx().delete(QueueTables.REDRIVES, key);
            Moves.drop(resource, context);
            ScheduleStore.drop(resource, context);
            Traces.drop(resource, context.tx());
            if (context.moment().format() >= Format.RELOCATIONS) {
                Routes.drop(context.tx(), resource);
                context.tx().delete(RelocationTables.RESIDENCES, key);
            }
            if (context.tx().get(QueueTables.IDLE_TIMES, key).isPresent()) {
                context.tx().delete(QueueTables.IDLE_TIMES, key);
            }
            context.gone(resource);
        }
    }

    private static void clear(QueueLedger ledger, Tx tx) {
        ResourceId queue = ledger.queue();
        Keys.InResource from = new Keys.InResource(queue, 0);
        Keys.InResource to = new Keys.InResource(new ResourceId(queue.value() + 1), 0);
        ledger.stored().clear(tx);
        tx.deleteRange(QueueTables.MESSAGE_STATES, from, to);
        tx.deleteRange(QueueTables.RETURNED, from, to);
        tx.deleteRange(QueueTables.SPANS, from, to);
        Keys.Due first = new Keys.Due(queue, 0, 0);
        Keys.Due end = new Keys.Due(new ResourceId(queue.value() + 1), 0, 0);
        tx.deleteRange(QueueTables.DUE, first, end);
        tx.deleteRange(QueueTables.ARRIVALS, first, end);
        Tenants.clear(queue, tx);
    }
}
