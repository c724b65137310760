package io.sluice.node.model.queue;

import io.sluice.node.model.Limits;
import java.util.ArrayList;
import java.util.List;

/**
 * Additional data about a message: its own lifetime, its consumer and its failed receives. Most messages have none.
 *
 * @param endMillis running time at which the message's own lifetime ends; 0 if only the queue's retention applies
 * @param holder name that the consumer holding the lease gave; empty if there is none
 * @param failed failed receives, oldest first; the newest {@link Limits#ATTEMPTS_KEPT_MAX}
 * @param unseen leases that were returned before any handler saw the message. They do not count as receives, but their
 *     numbers are not used again, or a late request with such a receipt would hit the next consumer
 * @param handlerTimeout whether the handler has set the visibility timeout of this lease; kept only if a pipe holds the
 *     message, or its queue has a {@link RetryPolicy}
 * @param rejected whether its last consumer has rejected it, and it has not become a dead letter yet
 */
public record MessageHistory(
        long endMillis,
        String holder,
        List<ReceiveFailure> failed,
        long unseen,
        boolean handlerTimeout,
        boolean rejected) {
    public static final MessageHistory PLAIN = new MessageHistory(0, "", List.of(), 0);

    public MessageHistory {
        failed = List.copyOf(failed);
    }

    public MessageHistory(long endMillis, String holder, List<ReceiveFailure> failed, long unseen) {
        this(endMillis, holder, failed, unseen, false, false);
    }

    public MessageHistory withHandlerTimeout() {
        return new MessageHistory(endMillis, holder, failed, unseen, true, rejected);
    }

    public MessageHistory asRejected() {
        return new MessageHistory(endMillis, holder, failed, unseen, handlerTimeout, true);
    }

    /** Whether the failure of the receive with this number is recorded. */
    public boolean hasFailed(long receive) {
        return !failed.isEmpty() && failed.getLast().receive() == receive;
    }

    /** History of a message with its own lifetime. */
    public static MessageHistory until(long endMillis) {
        return endMillis == 0 ? PLAIN : new MessageHistory(endMillis, "", List.of(), 0);
    }

    /** True if the message has its own lifetime. */
    public boolean isLimited() {
        return endMillis != 0;
    }

    /** True if the message's own lifetime has ended. */
    public boolean isOver(long runningMillis) {
        return endMillis != 0 && endMillis <= runningMillis;
    }

    /** Copy with this lease holder; empty for none. */
    public MessageHistory heldBy(String newHolder) {
        return holder.equals(newHolder) && !handlerTimeout && !rejected
                ? this
                : new MessageHistory(endMillis, newHolder, failed, unseen);
    }

    /** Copy with this failure added and without a lease holder. Each receive fails at most once. */
    public MessageHistory failed(ReceiveFailure failure) {
        if (hasFailed(failure.receive())) {
            return new MessageHistory(endMillis, "", failed, unseen, false, rejected);
        }
        List<ReceiveFailure> all = new ArrayList<>(failed);
        all.add(failure);
        int tooMany = Math.max(0, all.size() - Limits.ATTEMPTS_KEPT_MAX);
        return new MessageHistory(endMillis, "", all.subList(tooMany, all.size()), unseen, false, rejected);
    }

    /** Copy without a lease holder, whose lease does not count. */
    public MessageHistory returnedUnseen() {
        return new MessageHistory(endMillis, "", failed, unseen + 1);
    }

    /** The receive count of a message that was leased so often. */
    public long receives(long leases) {
        return Math.max(0, leases - unseen);
    }

    /** Approximate additional memory in bytes. */
    public int weight() {
        int bytes = holder.length();
        for (ReceiveFailure failure : failed) {
            bytes += 96 + failure.consumer().length() + failure.reason().length();
        }
        return bytes;
    }
}
