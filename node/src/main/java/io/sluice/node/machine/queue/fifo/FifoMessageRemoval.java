package io.sluice.node.machine.queue.fifo;

import io.sluice.node.machine.queue.departure.MessageLifetimes;
import io.sluice.node.machine.queue.departure.MessageRemoval;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.MessageSnapshot;
import io.sluice.node.model.queue.RedriveSource;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.FifoEntryRow;
import io.sluice.node.state.queue.MessageRow;
import io.sluice.node.state.queue.QueueTables;
import java.util.List;
import java.util.Optional;

/**
 * Removes messages from one FIFO queue and returns them with their full history: all that one group can deliver, then
 * the next group, in the order in which they became ready. {@link #next} names the first message of a group, so a group
 * keeps its order wherever it goes.
 */
public final class FifoMessageRemoval implements MessageRemoval, MessageLifetimes.Exit {
    private final FifoQueue queue;
    private final Tx tx;
    private Optional<FifoGroup> current = Optional.empty();

    public FifoMessageRemoval(FifoQueue queue, Tx tx) {
        this.queue = queue;
        this.tx = tx;
    }

    @Override
    public Optional<Long> next() {
        current.ifPresent(queue.groups()::find);
        if (current.filter(FifoGroup::isReady).isEmpty()) {
            queue.groups().save();
            List<FifoGroup> ready = queue.groups().ready(1);
            current = ready.isEmpty() ? Optional.empty() : Optional.of(ready.get(0));
        }
        return current.map(FifoGroup::head);
    }

    @Override
    public MessageOrigin origin(long sequence) {
        MessageRow message = message(sequence);
        queue.ledger().base().cleanup().spendPayload(message.payload().size());
        return origin(sequence, message);
    }

    @Override
    public MessageSnapshot takeNext(long sequence) {
        return take(
                sequence,
                queue.messages()
                        .get(sequence)
                        .orElseThrow(
                                () -> new IllegalStateException("a group has a message that is gone: " + sequence)));
    }

    @Override
    public long available() {
        queue.groups().save();
        return queue.ledger().offered;
    }

    @Override
    public void remove(long sequence) {
        queue.messages().get(sequence).ifPresent(row -> queue.messages().remove(sequence, row));
    }

    @Override
    public MessageSnapshot take(long sequence) {
        return takeNext(sequence);
    }

    @Override
    public boolean canTake(long sequence) {
        return queue.messages()
                .find(sequence)
                .filter(row -> canTake(sequence, row))
                .isPresent();
    }

    @Override
    public boolean isHeldBack(long sequence) {
        return queue.messages()
                .find(sequence)
                .filter(row -> !canTake(sequence, row))
                .isPresent();
    }

    @Override
    public boolean isDelayed(long sequence) {
        return queue.messages()
                .find(sequence)
                .filter(row -> row.state() == FifoEntryRow.State.DELAYED || row.state() == FifoEntryRow.State.WAITING)
                .isPresent();
    }

    @Override
    public long receives(long sequence) {
        return queue.messages().get(sequence).map(FifoEntryRow::receives).orElse(0L);
    }

    @Override
    public Optional<String> group(long sequence) {
        return queue.messages().get(sequence).map(row -> queue.groups().of(row.group()).name);
    }

    @Override
    public boolean isFirstOfGroup(long sequence) {
        FifoGroup group =
                queue.groups().of(queue.messages().get(sequence).orElseThrow().group());
        queue.groups().find(group);
        return group.first() == sequence;
    }

    /**
     * Rows of older releases do not link to the message before: such a fresh message can be removed only at the head of
     * its group.
     */
    private boolean canTake(long sequence, FifoEntryRow row) {
        return switch (row.state()) {
            case RETURNED -> true;
            case FRESH -> row.previous() != 0 || queue.groups().of(row.group()).firstFresh == sequence;
            case LEASED, WAITING, DELAYED -> false;
        };
    }

    @Override
    public Optional<RedriveSource> redriven(long sequence) {
        return message(sequence).source();
    }

    /** Removes a message and returns it with its full history. */
    MessageSnapshot take(long sequence, FifoEntryRow row) {
        MessageRow message = message(sequence);
        MessageSnapshot snapshot = new MessageSnapshot(
                origin(sequence, message),
                message.sentMillis(),
                row.leases(),
                row.firstReceivedMillis(),
                row.lastReceivedMillis(),
                message.payload(),
                Optional.of(new MessageSnapshot.Place(queue.groups().of(row.group()).name, sequence)),
                row.history());
        queue.messages().remove(sequence, row);
        return snapshot;
    }

    private MessageOrigin origin(long sequence, MessageRow message) {
        boolean keepsFirst = queue.context().moment().format() >= Format.FIRST_IDS;
        return message.origin()
                .orElseGet(
                        () -> MessageOrigin.at(id(), sequence, message.first().filter(any -> keepsFirst)));
    }

    private ResourceId id() {
        return queue.ledger().queue();
    }

    private MessageRow message(long sequence) {
        return tx.get(QueueTables.MESSAGES, new Keys.InResource(id(), sequence))
                .orElseThrow(() -> new IllegalStateException("a message has an entry and is not there: " + sequence));
    }
}
