package io.sluice.node.machine.queue.ledger;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.model.Format;
import io.sluice.node.model.queue.MessageHistory;
import io.sluice.node.model.queue.ReceiveFailure;
import io.sluice.node.model.queue.VisibilityPurpose;

/** What a change of visibility makes of a message's lease, in a standard or a FIFO queue. */
public record LeaseChange(long dueMillis, MessageHistory history, String reason) {
    /** The consumer name of a pipe. */
    private static final String PIPE = "pipe:";

    /**
     * With a retry policy, a failure ends the lease now, and the policy tells when the message comes again. But a time
     * that its consumer has set stays.
     *
     * @param dueMillis when the lease ends so far
     */
    public static LeaseChange of(
            QueueCommand.ChangeVisibility command,
            QueueCommand.VisibilityChange change,
            long dueMillis,
            MessageHistory history,
            QueueLedger ledger,
            ApplyContext context) {
        if (rejects(command, ledger, context)) {
            return new LeaseChange(
                    context.nowMillis(),
                    history.asRejected(),
                    command.reason().isEmpty() ? ReceiveFailure.REJECTED : command.reason());
        }
        LeaseChange asked = asked(command, change, dueMillis, history, context);
        if (ledger.settings().retryPolicy().isEmpty()) {
            return asked;
        }
        return switch (command.purpose()) {
            case EXTEND -> asked;
            case SET -> new LeaseChange(asked.dueMillis, asked.history.withHandlerTimeout(), asked.reason);
            case FAIL, REJECT ->
                new LeaseChange(history.handlerTimeout() ? dueMillis : context.nowMillis(), history, command.reason());
        };
    }

    /** Whether the change ends the lease now, whatever time it names. */
    static boolean endsLease(QueueCommand.ChangeVisibility command, QueueLedger ledger, ApplyContext context) {
        boolean fails = command.purpose() == VisibilityPurpose.FAIL || command.purpose() == VisibilityPurpose.REJECT;
        return rejects(command, ledger, context)
                || (fails && ledger.settings().retryPolicy().isPresent());
    }

    private static boolean rejects(QueueCommand.ChangeVisibility command, QueueLedger ledger, ApplyContext context) {
        return command.purpose() == VisibilityPurpose.REJECT
                && context.moment().format() >= Format.REJECTED_MESSAGES
                && Retries.redrive(ledger, context.tx()).isPresent();
    }

    /**
     * A pipe's own changes are strict, and those of its handler are not. Once the handler has set a timeout, the pipe
     * only extends that while the call runs, and leaves it as it is when the call has failed.
     */
    private static LeaseChange asked(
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
