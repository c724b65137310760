package io.sluice.node.model.queue.browse;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Creator;
import java.util.List;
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
 * @param sources the queues to which the task returns messages, as far as it has met them; empty once it has ended
 * @param discards whether it deletes its messages instead of moving them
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
        Optional<Creator> creator,
        List<String> sources,
        boolean discards) {}
