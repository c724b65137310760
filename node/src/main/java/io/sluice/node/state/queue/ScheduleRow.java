package io.sluice.node.state.queue;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Creator;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.Recurrence;
import java.util.Optional;

/**
 * A schedule without the message that it sends.
 *
 * @param number number within its queue, from 1
 * @param dueMillis log time of the next run
 * @param recurrence absent if it runs once
 * @param runs number of messages sent so far
 * @param createdMillis log time of its creation
 * @param sizeBytes size of the message as the API counts it
 * @param groupId message group, or tenant on a standard queue; empty for none
 */
public record ScheduleRow(
        long number,
        long dueMillis,
        Optional<Recurrence> recurrence,
        long runs,
        long createdMillis,
        int sizeBytes,
        String groupId,
        @Proto(absent = "" + Limits.PRIORITY_DEFAULT) int priority,
        Optional<Creator> creator) {
    /** Copy with another next run. */
    public ScheduleRow next(long millis, long runsSoFar) {
        return new ScheduleRow(
                number, millis, recurrence, runsSoFar, createdMillis, sizeBytes, groupId, priority, creator);
    }

    /** Copy on behalf of somebody else, if anybody is given. */
    public ScheduleRow takenOverBy(Optional<Creator> other) {
        return new ScheduleRow(
                number,
                dueMillis,
                recurrence,
                runs,
                createdMillis,
                sizeBytes,
                groupId,
                priority,
                other.or(() -> creator));
    }

    /** Copy with another recurrence and no runs. */
    public ScheduleRow by(Recurrence rule, long millis) {
        return new ScheduleRow(
                number, millis, Optional.of(rule), 0, createdMillis, sizeBytes, groupId, priority, creator);
    }
}
