package io.sluice.node.machine.queue.fifo;

import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.Retention;
import io.sluice.node.state.Tx;

/** A FIFO queue and its parts during one command. */
public record FifoQueue(
        FifoLedger ledger,
        FifoGroups groups,
        FifoMessages messages,
        FifoMemory memory,
        Retention retention,
        ApplyContext context) {
    public static FifoQueue open(QueueLedger base, ApplyContext context) {
        Tx tx = context.tx();
        FifoLedger ledger = FifoLedger.of(tx, base);
        FifoGroups groups = new FifoGroups(ledger, tx, context.moment().format());
        FifoMessages messages = new FifoMessages(ledger, groups, tx, context.nowMillis());
        return new FifoQueue(
                ledger,
                groups,
                messages,
                new FifoMemory(ledger, tx, context.nowMillis()),
                new Retention(base, messages::drop, tx, context.nowMillis()),
                context);
    }

    /** Stores the changes of the command and reports what the queue can deliver. */
    public void close() {
        groups.save();
        memory.save();
        ledger.close(context);
    }
}
