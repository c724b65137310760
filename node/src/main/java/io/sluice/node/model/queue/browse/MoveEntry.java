package io.sluice.node.model.queue.browse;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Creator;
import java.util.Optional;

/**
 * A move task of a queue in a listing.
 *
 * @param destination name of the destination queue; empty if each message returns to its source queue
 * @param perSecond requested rate; 0 if none was requested
 * @param toMove messages that were visible when the task started
 * @param moved messages that have arrived
 * @param failure empty unless the task failed
 * @param selection filter and progress of a selective move; absent if the task moves all messages
 */
public record MoveEntry(
        long number,
        MoveState state,
        String destination,
        int perSecond,
        long startedMillis,
        long toMove,
        long moved,
        String failure,
        @Proto("picking") Optional<SelectiveMove> selection,
        Optional<Creator> creator) {
    /** A task that moves all messages. */
    public MoveEntry(
            long number,
            MoveState state,
            String destination,
            int perSecond,
            long startedMillis,
            long toMove,
            long moved,
            String failure) {
        this(
                number,
                state,
                destination,
                perSecond,
                startedMillis,
                toMove,
                moved,
                failure,
                Optional.empty(),
                Optional.empty());
    }
}
