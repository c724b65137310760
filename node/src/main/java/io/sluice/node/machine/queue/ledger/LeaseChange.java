package io.sluice.node.machine.queue.ledger;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.model.Format;
import io.sluice.node.model.queue.MessageHistory;

/** What a change of visibility makes of a message's lease, in a standard or a FIFO queue. */
public record LeaseChange(long dueMillis, MessageHistory history, String reason) {
    /** The consumer name of a pipe. */
    private static final String PIPE = "pipe:";

    /**
     * A pipe's own changes are strict, and those of its handler are not. Once the handler has set a timeout, the pipe
     * only extends that while the call runs, and leaves it as it is when the call has failed.
     *
     * @param dueMillis when the lease ends so far
     */
    public static LeaseChange of(
            QueueCommand.ChangeVisibility command,
            QueueCommand.VisibilityChange change,
            long dueMillis,
            MessageHistory history,
            ApplyContext context) {
        long asked = context.nowMillis() + change.visibilityMillis();
        if (!command.strict()) {
            boolean byHandler =
                    history.holder().startsWith(PIPE) && context.moment().format() >= Format.HANDLER_TIMEOUTS;
            return new LeaseChange(asked, byHandler ? history.withHandlerTimeout() : history, command.reason());
        }
        long kept = command.reason().isEmpty() ? Math.max(asked, dueMillis) : dueMillis;
        long due = history.handlerTimeout() ? kept : asked;
        return command.unseen()
                ? new LeaseChange(due, history.returnedUnseen(), "")
                : new LeaseChange(due, history, command.reason());
    }

    /** Whether the message is visible at once, and its receive does not count. */
    public static boolean returnsUnseen(
            QueueCommand.ChangeVisibility command,
            QueueCommand.VisibilityChange change,
            MessageHistory history,
            ApplyContext context) {
        return command.unseen()
                && !history.handlerTimeout()
                && (change.visibilityMillis() == 0 || context.moment().format() < Format.HANDLER_TIMEOUTS);
    }
}
