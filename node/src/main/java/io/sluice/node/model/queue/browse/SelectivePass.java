package io.sluice.node.model.queue.browse;

import java.util.List;

/**
 * One pass of a selective move over its queue.
 *
 * @param until end of the pass; later messages arrived after the move had started
 * @param passedOver selected messages that could not be moved, because they or earlier ones of their group were in
 *     flight or delayed; after the move has ended, the number that it left
 * @param groups message groups of these, at most {@code PASSED_GROUPS_MAX}; later messages of these groups are not
 *     moved in this pass, so that each group keeps its order; once it is full, only the first of a group moves
 * @param notBeforeMillis log time before which the move does not continue
 * @param progressMillis log time at which the move last moved a message, or started
 */
public record SelectivePass(
        BrowseCursor until, long passedOver, List<String> groups, long notBeforeMillis, long progressMillis) {
    public SelectivePass {
        groups = List.copyOf(groups);
    }

    public static SelectivePass first(BrowseCursor until, long nowMillis) {
        return new SelectivePass(until, 0, List.of(), 0, nowMillis);
    }

    /** The next pass, which starts at {@code atMillis}. */
    public SelectivePass again(long atMillis) {
        return new SelectivePass(until, 0, List.of(), atMillis, progressMillis);
    }

    /** The same pass, paused until {@code atMillis}. */
    public SelectivePass waiting(long atMillis) {
        return new SelectivePass(until, passedOver, groups, atMillis, progressMillis);
    }
}
