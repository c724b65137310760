package io.sluice.node.machine.queue.ledger;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.QueueSizes;
import io.sluice.node.model.Format;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.quota.QueueLimits;
import io.sluice.node.model.quota.ResourceSize;
import io.sluice.node.state.View;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Checks the limits of a queue, by its rows as the last command has left them. A command is checked once, before its
 * messages: a refusal of single ones would be kept as the call's reply, and its retry would never succeed.
 */
public final class SizeLimits {
    private SizeLimits() {}

    public static ResourceSize size(View view, QueueLedger ledger) {
        return QueueSizes.of(view, ledger.queue(), limits(ledger));
    }

    /** The rejection of new messages and schedules; empty if the queue has room. */
    public static Optional<Reply> refusal(QueueLedger ledger, ApplyContext context) {
        return isLimited(ledger, context) ? refusal(size(context.tx(), ledger)) : Optional.empty();
    }

    /** The rejection of new messages by a queue of this size; empty if it has room. */
    public static Optional<Reply> refusal(ResourceSize size) {
        return size.isFull()
                ? Optional.of(new Reply.Rejected(RejectionCode.QUEUE_FULL, reached(size)))
                : Optional.empty();
    }

    /**
     * The rejection of a whole send. One that would store nothing passes, so that its sender learns the first result.
     *
     * @param isDuplicate whether the queue remembers a message's deduplication id
     */
    public static Optional<Reply> refusal(
            QueueCommand.Send send, QueueLedger ledger, ApplyContext context, Predicate<Outgoing> isDuplicate) {
        if (send.ignoresLimits()) {
            return Optional.empty();
        }
        return refusal(ledger, context).filter(full -> {
            SendKeys keys = new SendKeys(ledger, context);
            return !send.messages().stream().allMatch(one -> keys.remembers(one.key()) || isDuplicate.test(one));
        });
    }

    /** Whether the messages reach a limit without the schedules, which must not keep each other from running. */
    public static boolean isFullOfMessages(QueueLedger ledger, ApplyContext context) {
        return isLimited(ledger, context)
                && QueueSizes.ofMessages(context.tx(), ledger.queue(), limits(ledger))
                        .isFull();
    }

    private static boolean isLimited(QueueLedger ledger, ApplyContext context) {
        return context.moment().format() >= Format.QUOTAS
                && QueueLimits.areIn(ledger.settings().row().attributes());
    }

    private static QueueLimits limits(QueueLedger ledger) {
        return QueueLimits.of(ledger.settings().row().attributes());
    }

    private static String reached(ResourceSize size) {
        return size.hasReachedMessages()
                ? QueueAttribute.MAXIMUM_MESSAGES.awsName() + " of "
                        + size.limits().messages()
                : QueueAttribute.MAXIMUM_BYTES.awsName() + " of "
                        + size.limits().bytes();
    }
}
