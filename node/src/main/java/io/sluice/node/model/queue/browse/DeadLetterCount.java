package io.sluice.node.model.queue.browse;

import io.sluice.node.model.queue.MessageIdentity;
import java.util.List;

/**
 * Number of dead letters with the same source queue and reason.
 *
 * @param source name of the source queue
 * @param firstMillis log time at which the first became a dead letter; 0 if unknown
 * @param lastMillis log time at which the last became a dead letter
 * @param ids the first few message ids
 */
public record DeadLetterCount(
        String reason, String source, long count, long firstMillis, long lastMillis, List<MessageIdentity> ids) {
    public DeadLetterCount {
        ids = List.copyOf(ids);
    }
}
