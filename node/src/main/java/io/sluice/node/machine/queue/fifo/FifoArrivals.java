package io.sluice.node.machine.queue.fifo;

import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.Traces;
import io.sluice.node.model.queue.MessageSnapshot;
import io.sluice.node.state.queue.FifoEntryRow;
import io.sluice.node.state.queue.FifoEntryRow.State;
import io.sluice.node.state.queue.MessageRow;
import java.util.Optional;

/**
 * Adds messages from other queues to FIFO queues. They go to the end of their group and are never deduplicated, because
 * they must not be lost. A message that another queue refused returns to its old position.
 */
public final class FifoArrivals {
    private FifoArrivals() {}

    /** Adds a dead letter, which keeps its history; its retention starts anew (AWS, for FIFO queues). */
    public static void dead(MessageSnapshot snapshot, QueueLedger to, ApplyContext context) {
        append(
                snapshot,
                new MessageRow(snapshot.sentMillis(), snapshot.payload(), Optional.of(snapshot.origin())),
                to,
                context);
    }

    /** Adds a message of a move as a new one, with the current time (AWS). */
    public static void moved(MessageSnapshot snapshot, MessageRow message, QueueLedger to, ApplyContext context) {
        MessageSnapshot begun = new MessageSnapshot(
                snapshot.origin(), context.nowMillis(), 0, 0, 0, snapshot.payload(), snapshot.place());
        append(begun, message, to, context);
    }

    private static void append(MessageSnapshot snapshot, MessageRow message, QueueLedger to, ApplyContext context) {
        FifoQueue queue = FifoQueue.open(to, context);
        queue.messages().showDelayed();
        long sequence = queue.messages().append(snapshot.group(), message, received(snapshot));
        to.setPrompt(queue.retention().sent(to.prompt(), sequence));
        queue.close();
    }

    /** Returns a refused message to its old position. */
    public static void returned(MessageSnapshot snapshot, String from, QueueLedger home, ApplyContext context) {

        MessageSnapshot.Place place = snapshot.place().orElseThrow();
        FifoQueue queue = FifoQueue.open(home, context);
        MessageRow message = snapshot.origin().isAt(home.queue(), place.sequence())
                ? new MessageRow(snapshot.sentMillis(), snapshot.payload())
                : new MessageRow(snapshot.sentMillis(), snapshot.payload(), Optional.of(snapshot.origin()));
        queue.messages().restore(place.sequence(), place.group(), message, received(snapshot));
        home.setPrompt(queue.retention().restored(home.prompt(), place.sequence()));
        queue.close();
        Traces.came(place.sequence(), from, home, context);
    }

    private static FifoEntryRow received(MessageSnapshot snapshot) {
        return new FifoEntryRow(
                State.FRESH,
                0,
                0,
                snapshot.receiveCount(),
                snapshot.firstReceivedMillis(),
                snapshot.lastReceivedMillis(),
                0,
                0,
                0,
                snapshot.history());
    }
}
