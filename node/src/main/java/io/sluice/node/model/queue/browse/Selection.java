package io.sluice.node.model.queue.browse;

import io.sluice.node.model.queue.DeadLetterInfo;
import io.sluice.node.model.queue.MessageIdentity;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.RedriveId;
import io.sluice.node.model.queue.RedriveSource;
import java.util.List;
import java.util.Optional;

/**
 * Selects dead letters, or messages that a redrive has moved.
 *
 * @param reasons any of these reasons, whole or as {@link ReasonMask} shows them; empty for all
 * @param sources names of source queues, any of these; empty for all
 * @param ids identities of messages, any of these; empty for all
 * @param broughtBy if present, selects only messages that this redrive moved and that nobody has received since; the
 *     other criteria are ignored
 */
public record Selection(
        List<String> reasons, List<String> sources, List<MessageIdentity> ids, Optional<RedriveId> broughtBy) {
    /** Reason of a dead letter from a version that did not record one. */
    public static final String UNKNOWN = "unknown";

    public static final Selection DEAD = new Selection(List.of(), List.of(), List.of(), Optional.empty());

    public Selection {
        reasons = List.copyOf(reasons);
        sources = List.copyOf(sources);
        ids = List.copyOf(ids);
    }

    /**
     * True if the message is selected.
     *
     * @param identity identity and origin of the message
     * @param source what the message was before a redrive moved it, if one did
     */
    public boolean takes(MessageOrigin identity, Optional<RedriveSource> source, long receives) {
        if (broughtBy.isPresent()) {
            return receives == 0 && source.map(RedriveSource::by).equals(broughtBy);
        }
        return !identity.source().equals(MessageOrigin.NO_QUEUE)
                && (reasons.isEmpty()
                        || reasons.contains(reason(identity))
                        || reasons.contains(ReasonMask.of(reason(identity))))
                && (sources.isEmpty() || sources.contains(identity.sourceName()))
                && (ids.isEmpty() || ids.contains(new MessageIdentity(identity.queue(), identity.sequence())));
    }

    /** Why a message became a dead letter, as users see it. */
    public static String reason(MessageOrigin identity) {
        return identity.deadLetter().map(DeadLetterInfo::reason).orElse(UNKNOWN);
    }
}
