package io.sluice.node.model.queue.browse;

import io.sluice.codegen.Proto;
import java.util.List;

/**
 * Filter and progress of a selective move.
 *
 * @param filter which messages to move; those that cannot be moved now are retried in the next pass
 * @param cursor everything before it was scanned in this pass
 * @param scanned number of scanned messages in all passes
 * @param done true if nothing is left to scan
 * @param targets names of the first {@code PICK_TARGETS_MAX} destination queues
 * @param pass the current pass over the queue
 */
public record SelectiveMove(
        @Proto(custom = "filter") BrowseFilter filter,
        BrowseCursor cursor,
        long scanned,
        boolean done,
        List<String> targets,
        @Proto(custom = "pass") SelectivePass pass) {
    public SelectiveMove {
        targets = List.copyOf(targets);
    }

    /** Starts a selective move of messages before {@code until}. */
    public static SelectiveMove begin(BrowseFilter filter, BrowseCursor until, long nowMillis) {
        return new SelectiveMove(
                filter, BrowseCursor.START, 0, false, List.of(), SelectivePass.first(until, nowMillis));
    }

    public SelectiveMove ended() {
        return new SelectiveMove(filter, cursor, scanned, true, targets, pass);
    }

    /** Starts the next pass, not before {@code atMillis} in log time. */
    public SelectiveMove again(long atMillis) {
        return new SelectiveMove(filter, BrowseCursor.START, scanned, false, targets, pass.again(atMillis));
    }

    /** Whether it may take any message, and not only dead letters or those of a redrive. */
    public boolean isByExpression() {
        return filter.selection().isEmpty();
    }
}
