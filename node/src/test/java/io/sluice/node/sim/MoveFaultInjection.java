package io.sluice.node.sim;

import io.sluice.node.command.Command;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.queue.MessageSnapshot;
import io.sluice.node.model.queue.browse.BrowseFilter;
import io.sluice.node.model.queue.browse.Selection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** How mutants change what is moved. */
final class MoveFaultInjection {
    private MoveFaultInjection() {}

    /** Changes each parcel that is taken. */
    static Command eachParcel(Command command, UnaryOperator<OutboxMessage> change) {
        return command instanceof TabletCommand.Accept accept
                ? new TabletCommand.Accept(
                        accept.from(),
                        accept.first(),
                        accept.messages().stream().map(change).toList())
                : command;
    }

    /** As if a look had found others. */
    static Command withSequences(QueueCommand.MoveSelected picked, List<Long> sequences) {
        return new QueueCommand.MoveSelected(
                picked.queue(),
                picked.number(),
                picked.from(),
                sequences,
                picked.next(),
                picked.more(),
                picked.scanned());
    }

    /** A redrive of all dead letters, unless it takes one back. */
    static BrowseFilter whatever(BrowseFilter filter) {
        boolean undoes = filter.selection().flatMap(Selection::broughtBy).isPresent();
        return undoes ? filter : new BrowseFilter(List.of(), "", 0, Long.MAX_VALUE, "", Optional.of(Selection.DEAD));
    }

    /** A parcel of a move that picked nothing. */
    static OutboxMessage unpicked(OutboxMessage outboxMessage) {
        return outboxMessage instanceof OutboxMessage.Message message
                ? new OutboxMessage.Message(
                        message.from(),
                        message.fromName(),
                        message.to(),
                        message.toName(),
                        message.move(),
                        message.snapshot())
                : outboxMessage;
    }

    /** A parcel that does not tell how its message died. */
    static OutboxMessage withoutStory(OutboxMessage outboxMessage) {
        return outboxMessage instanceof OutboxMessage.Message message
                ? message.with(message.snapshot().plain())
                : outboxMessage;
    }

    /** A parcel that does not tell the group of its message. */
    static OutboxMessage withoutGroup(OutboxMessage outboxMessage) {
        if (!(outboxMessage instanceof OutboxMessage.Message message)) {
            return outboxMessage;
        }
        MessageSnapshot snapshot = message.snapshot();
        return message.with(new MessageSnapshot(
                snapshot.origin(),
                snapshot.sentMillis(),
                snapshot.receiveCount(),
                snapshot.firstReceivedMillis(),
                snapshot.lastReceivedMillis(),
                snapshot.payload(),
                Optional.empty(),
                snapshot.history(),
                snapshot.deadLetter()));
    }
}
