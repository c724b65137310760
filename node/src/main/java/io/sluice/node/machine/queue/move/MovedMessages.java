package io.sluice.node.machine.queue.move;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.QueueCommand.Destination;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.departure.MessageRemoval;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.model.queue.MessageSnapshot;
import io.sluice.node.state.queue.MoveRow;
import java.util.Optional;

/** Finds where the messages of one step of a move go, sends them there, and counts them. */
final class MovedMessages {
    private final QueueLedger ledger;
    private final MessageRemoval removal;
    private final ApplyContext context;
    private final long number;
    private long arrived;
    private long left;
    private String failure = "";
    private Optional<String> newSource = Optional.empty();

    MovedMessages(QueueLedger ledger, MessageRemoval removal, ApplyContext context, long number) {
        this.ledger = ledger;
        this.removal = removal;
        this.context = context;
        this.number = number;
    }

    /** Empty if the message cannot leave now: the move has failed, has met a new source, or its channel is full. */
    Optional<Destination> destinationOf(long sequence, MoveRow row) {
        Optional<Destination> to = row.destination().or(() -> Moves.source(removal.origin(sequence)));
        if (to.isEmpty()) {
            failure = Moves.NO_SOURCE;
        } else if (to.get().queue().equals(ledger.queue())) {
            // The edge refuses a move to the queue itself; two ledgers of one queue must never be open.
            failure = Moves.NO_DESTINATION;
        } else if (!row.mayReturnTo(to.get().name())) {
            newSource = Optional.of(to.get().name());
        } else if (!Moves.isChannelFull(ledger.queue(), to.get(), context.tx())) {
            return to;
        }
        return Optional.empty();
    }

    void send(MessageSnapshot snapshot, Destination to, boolean picked) {
        var message = new OutboxMessage.Message(
                ledger.queue(), ledger.settings().row().name(), to.queue(), number, snapshot, picked, to.name());
        if (context.deliver(to.tablet(), message)) {
            arrived++;
        } else {
            left++;
        }
    }

    void discarded() {
        arrived++;
    }

    long count() {
        return arrived + left;
    }

    boolean hasFailed() {
        return !failure.isEmpty();
    }

    boolean hasNewSource() {
        return newSource.isPresent();
    }

    /** The move with this step's messages, whose cost is added to {@code paidMillis}. */
    MoveRow counted(MoveRow row, long paidMillis) {
        return newSource
                .map(row::withSource)
                .orElse(row)
                .counted(arrived, left, paidMillis + Moves.costMillis(row, count()));
    }

    void store(MoveRow counted) {
        MoveRow after = hasFailed() ? counted.failed(failure) : Moves.ended(counted, removal.available());
        Moves.put(ledger.queue(), number, after, context);
    }
}
