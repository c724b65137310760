package io.sluice.node.machine.queue.schedule;

import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.fifo.FifoQueue;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.QueueLevel;
import io.sluice.node.machine.queue.ledger.Retention;
import io.sluice.node.machine.queue.ledger.Traces;
import io.sluice.node.machine.queue.standard.HeldMessages;
import io.sluice.node.machine.queue.standard.StandardSends;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.state.queue.MessageRow;
import io.sluice.node.state.queue.ScheduleRow;
import io.sluice.node.state.queue.ScheduledMessageRow;
import java.util.Optional;
import java.util.OptionalLong;

/** Sends the messages of schedules to their queue as new ones, so that their retention starts now. */
final class ScheduledSends {
    private final QueueLedger ledger;
    private final ApplyContext context;
    private final Optional<FifoQueue> fifo;
    private final Retention retention;

    ScheduledSends(QueueLedger ledger, ApplyContext context) {
        this.ledger = ledger;
        this.context = context;
        fifo = ledger.settings().isFifo() ? Optional.of(FifoQueue.open(ledger, context)) : Optional.empty();
        retention = fifo.map(FifoQueue::retention)
                .orElseGet(() -> new Retention(
                        ledger,
                        new HeldMessages(ledger, context.tx(), context.nowMillis()),
                        context.tx(),
                        context.nowMillis()));
        fifo.ifPresent(queue -> queue.messages().showDelayed());
    }

    /**
     * Sends a message. On a standard queue it is visible at once, whatever the queue's delay, because it is due. On a
     * FIFO queue it waits for the queue's delay as all others do, to keep the order.
     */
    void send(String id, ScheduleRow schedule, ScheduledMessageRow message) {
        if (fifo.isPresent()) {
            send(id, schedule, message, fifo.get());
            return;
        }
        long sequence = new StandardSends(ledger, context)
                .append(
                        new MessageRow(context.nowMillis(), message.payload()),
                        0,
                        message.ttlMillis(),
                        schedule.groupId(),
                        schedule.priority());
        Traces.scheduled(sequence, id, ledger, context);
    }

    private void send(String id, ScheduleRow schedule, ScheduledMessageRow message, FifoQueue queue) {
        Outgoing outgoing = new Outgoing(
                message.payload(),
                schedule.sizeBytes(),
                OptionalLong.empty(),
                schedule.groupId(),
                message.deduplicationId(),
                false,
                message.ttlMillis(),
                Optional.empty());
        boolean named = !message.deduplicationId().isEmpty();
        if (named && queue.memory().original(outgoing).isPresent()) {
            return;
        }
        long sequence = queue.messages().append(outgoing, queue.context());
        ledger.setPrompt(retention.sent(ledger.prompt(), sequence));
        if (named) {
            queue.memory().sent(outgoing, sequence);
        }
        Traces.scheduled(sequence, id, ledger, context);
    }

    /** Stores the changes and reports what the queue can deliver. */
    void close() {
        if (fifo.isPresent()) {
            fifo.get().close();
        } else {
            QueueLevel.storeAndReport(ledger, context);
        }
    }
}
