package io.sluice.node.machine.queue;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.fifo.FifoArrivals;
import io.sluice.node.machine.queue.fifo.FifoRules;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.QueueLevel;
import io.sluice.node.machine.queue.ledger.Traces;
import io.sluice.node.machine.queue.standard.HeldMessages;
import io.sluice.node.machine.queue.standard.StandardSends;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.Format;
import io.sluice.node.model.Output;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.MessageSnapshot;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.RedriveId;
import io.sluice.node.model.queue.RedriveSource;
import io.sluice.node.state.queue.MessageRow;
import io.sluice.node.state.queue.QueueTables;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Adds dead letters and moved messages to their new queue, be it standard or FIFO. */
final class IncomingMessages {
    private IncomingMessages() {}

    /** Delivers a new dead letter to the dead-letter queue. */
    static void deadLetter(
            MessageSnapshot snapshot,
            ResourceId from,
            TabletId tablet,
            String name,
            QueueLedger to,
            ApplyContext context) {
        MessageSnapshot plain = snapshot.plain();
        MessageSnapshot dead = plain.from(
                snapshot.origin().deadLetterOf(from, tablet, name, plain.receiveCount(), snapshot.deadLetter()));
        restore(dead, name, to, context);
    }

    /** Adds a dead letter with its full history, be it new or returned after a redrive had taken it away. */
    static void restore(MessageSnapshot snapshot, String from, QueueLedger to, ApplyContext context) {
        if (to.settings().isFifo()) {
            FifoArrivals.dead(snapshot, to, context);
        } else {
            new StandardSends(to, context).arrive(snapshot);
            QueueLevel.storeAndReport(to, context);
        }
        Traces.arrived(last(to), snapshot.origin(), from, to, context);
    }

    /** Sequence of the message that arrived last. */
    private static long last(QueueLedger to) {
        return to.settings().isFifo() ? to.nextSequence() - 1 : QueueTables.ARRIVED_SPACE | (to.arrivalsNext() - 1);
    }

    /**
     * Delivers a message of a move. If the move selected its messages, the new message has a row of its own that
     * records what it was, so that another redrive can undo the move; undoing restores it as it was.
     *
     * @param from name of the queue that it comes from
     */
    static void moved(
            MessageSnapshot snapshot, Optional<RedriveId> by, String from, QueueLedger to, ApplyContext context) {
        if (snapshot.deadLetter().isPresent()) {
            restore(snapshot, from, to, context);
            return;
        }
        Optional<RedriveSource> source = by.map(redrive -> new RedriveSource(redrive, snapshot.withoutPayload()));
        Optional<MessageOrigin> movedAs = Optional.of(snapshot.origin().withIdentitiesOnly())
                .filter(any -> context.moment().format()
                        >= (to.settings().isFifo() ? Format.KEPT_FIFO_IDS : Format.FIRST_IDS));
        MessageRow row = new MessageRow(context.nowMillis(), snapshot.payload(), Optional.empty(), source, movedAs);
        if (to.settings().isFifo()) {
            FifoArrivals.moved(snapshot, row, to, context);
            Traces.came(last(to), from, to, context);
            return;
        }
        if (source.isPresent()) {
            HeldMessages held = new HeldMessages(to, context.tx(), context.nowMillis());
            long sequence = new StandardSends(to, held, context).show(row, snapshot.group(), snapshot.priority());
            Traces.came(sequence, from, to, context);
            QueueLevel.storeAndReport(to, context);
            return;
        }
        long sequence = new StandardSends(to, context)
                .append(row, 0, OptionalLong.empty(), snapshot.group(), snapshot.priority());
        Traces.came(sequence, from, to, context);
        QueueLevel.storeAndReport(to, context);
    }

    /**
     * Adds messages of a journal like sends; false if the queue is missing. Their source has acknowledged them after
     * checking size and duplicates, so the queue does not check again.
     */
    static boolean delivered(ResourceId queue, List<DeliveryItem> items, ApplyContext context) {
        List<Outgoing> messages = items.stream()
                .map(item -> new Outgoing(item.payload(), 0, OptionalLong.empty(), item.groupId(), "", false))
                .toList();
        Reply reply = QueueRuleRunner.run(
                new QueueCommand.Send(queue, messages),
                context,
                fifo -> FifoRules.append(messages, fifo),
                (ledger, held) -> new QueueReply.Sent(messages.stream()
                        .map(new StandardSends(ledger, held, context)::send)
                        .toList()));
        return reply instanceof QueueReply.Sent;
    }

    /** Adds an output like a send that its queue does not check again; false if the queue is missing. */
    static boolean output(Output output, String from, ApplyContext context) {
        Outgoing message = new Outgoing(
                output.payload(),
                0,
                output.delayMillis(),
                output.groupId(),
                output.deduplicationId(),
                false,
                output.ttlMillis(),
                Optional.empty(),
                output.priority());
        Reply reply = QueueRuleRunner.run(
                output.target().resource(), context, fifo -> FifoRules.accept(message, from, fifo), (ledger, held) -> {
                    long sequence = new StandardSends(ledger, held, context).append(message);
                    Traces.came(sequence, from, ledger, context);
                    return new QueueReply.SentOne(sequence);
                });
        return reply instanceof QueueReply.SentOne;
    }
}
