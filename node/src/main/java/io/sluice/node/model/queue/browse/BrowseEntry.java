package io.sluice.node.model.queue.browse;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.DeadLetterInfo;
import io.sluice.node.model.queue.MessageIdentity;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.ReceiveFailure;
import java.util.List;
import java.util.Optional;

/**
 * A message in a queue, as browsing shows it.
 *
 * @param firstReceivedMillis 0 if never received
 * @param lastReceivedMillis 0 if never received
 * @param dueMillis log time at which the lease or the delay ends; 0 if the message is visible
 * @param holder consumer that holds the lease, if known; otherwise empty
 * @param origin present if the message was sent to another queue
 * @param endMillis log time at which the message's own lifetime ends; 0 if only the queue's retention applies
 * @param failed failed receives from this queue, oldest first
 * @param priority {@link io.sluice.node.model.Limits#PRIORITY_DEFAULT} unless the sender set another
 * @param first its identity before its first move; absent if it was never moved
 */
public record BrowseEntry(
        long sequence,
        BrowsedState state,
        long receives,
        long firstReceivedMillis,
        long lastReceivedMillis,
        long dueMillis,
        String holder,
        long sentMillis,
        Bytes payload,
        Optional<MessageOrigin> origin,
        long endMillis,
        List<ReceiveFailure> failed,
        @Proto(absent = "" + Limits.PRIORITY_DEFAULT) int priority,
        Optional<MessageIdentity> first) {
    public BrowseEntry {
        failed = List.copyOf(failed);
    }

    /** Its receive count at an earlier time; empty if it has failed so often since then that this is not known. */
    public Optional<Long> receivesAt(long millis) {
        long later = failed.stream()
                .filter(failure -> failure.receivedMillis() > millis)
                .count();
        boolean open = lastReceivedMillis > millis
                && (failed.isEmpty() || failed.getLast().receive() < receives);
        return Optional.of(Math.max(0, receives - later - (open ? 1 : 0)))
                .filter(_ -> later < Limits.ATTEMPTS_KEPT_MAX);
    }

    /**
     * Why it is a dead letter, or else the reason of its last failure up to this time: an empty text if it had none.
     * Absent if it has failed so often since then that this is not known.
     */
    public Optional<String> reasonAt(long millis) {
        return origin.flatMap(MessageOrigin::deadLetter)
                .map(DeadLetterInfo::reason)
                .or(() -> failed.reversed().stream()
                        .filter(failure -> failure.endedMillis() <= millis)
                        .findFirst()
                        .map(ReceiveFailure::reason))
                .or(() -> Optional.of("").filter(_ -> failed.size() < Limits.ATTEMPTS_KEPT_MAX));
    }
}
