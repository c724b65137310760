package io.sluice.node.machine.queue;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.Effect;
import io.sluice.node.machine.part.DeliveryCursors;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.move.Moves;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.expiry.IdleTime;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.QueueTables;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The rules of queues with an ExpiresAfter (ADR 0043). Only a leader sees polls that find nothing, so it measures the
 * idle time, and these rules keep what it reports.
 *
 * <p>Invariant: a report takes effect only if nothing has changed the idle time since the leader learnt it.
 */
final class QueueExpiry {
    private static final Reply MISSING = new Reply.Rejected(RejectionCode.RESOURCE_MISSING);

    private QueueExpiry() {}

    static Reply use(ResourceId queue, ApplyContext context) {
        Optional<QueueLedger> ledger = QueueLedger.of(context, queue);
        ledger.filter(QueueExpiry::expires).ifPresent(expiring -> store(expiring, 0, context));
        return ledger.isPresent() ? Reply.Done.DONE : MISSING;
    }

    /** Begins the idle time again if these changed attributes set or remove the expiry. */
    static void configured(QueueLedger ledger, Map<String, String> changed, ApplyContext context) {
        if (changed.containsKey(QueueAttribute.EXPIRES_AFTER.awsName())) {
            store(ledger, 0, context);
        }
    }

    static Reply noteIdle(QueueCommand.NoteIdle command, ApplyContext context) {
        return ifIdle(
                command.queue(), command.version(), context, ledger -> store(ledger, command.idleMillis(), context));
    }

    /** One entry deletes the rows and leaves the message by which the catalog does the rest. */
    static Reply expire(QueueCommand.Expire command, ApplyContext context) {
        return ifIdle(command.queue(), command.version(), context, ledger -> {
            QueueRemoval.drop(command.queue(), context);
            DeliveryCursors.drop(context.tx(), command.queue());
            context.send(TabletId.CATALOG, new OutboxMessage.Expired(command.queue()));
        });
    }

    /** Tells a leader of a queue that it has to watch. */
    static void report(QueueLedger ledger, View view, Consumer<? super Effect.Idle> leader) {
        if (expires(ledger)) {
            leader.accept(effect(ledger, view));
        }
    }

    private static Reply ifIdle(ResourceId queue, long version, ApplyContext context, Consumer<QueueLedger> rule) {
        Optional<QueueLedger> found = QueueLedger.of(context, queue);
        if (found.isEmpty()) {
            return MISSING;
        }
        QueueLedger ledger = found.get();
        if (!expires(ledger) || stored(context.tx(), queue).version() != version) {
            context.idle(effect(ledger, context.tx()));
        } else if (ledger.withConsumers() > 0
                || Moves.running(context.tx(), queue).isPresent()) {
            store(ledger, 0, context);
        } else {
            rule.accept(ledger);
            return Reply.Done.DONE;
        }
        return new Reply.Rejected(RejectionCode.QUEUE_USED);
    }

    private static void store(QueueLedger ledger, long idleMillis, ApplyContext context) {
        Tx tx = context.tx();
        long version = stored(tx, ledger.queue()).version() + 1;
        tx.put(
                QueueTables.IDLE_TIMES,
                new Keys.OfResource(ledger.queue()),
                new IdleTime(idleMillis, version, context.nowMillis()));
        context.idle(effect(ledger, tx));
    }

    /** The consumers of a restored cluster get a whole period to find it. */
    private static Effect.Idle effect(QueueLedger ledger, View view) {
        IdleTime idle = stored(view, ledger.queue());
        boolean restored = idle.loggedMillis() < ledger.downtimes().restoredMillis();
        return new Effect.Idle(ledger.queue(), periodMillis(ledger), restored ? 0 : idle.millis(), idle.version());
    }

    private static IdleTime stored(View view, ResourceId queue) {
        return view.get(QueueTables.IDLE_TIMES, new Keys.OfResource(queue)).orElse(IdleTime.NONE);
    }

    private static boolean expires(QueueLedger ledger) {
        return periodMillis(ledger) > 0;
    }

    private static long periodMillis(QueueLedger ledger) {
        return 1000
                * QueueAttribute.EXPIRES_AFTER.numberIn(ledger.settings().row().attributes());
    }
}
