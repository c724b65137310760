package io.sluice.node.state.queue;

import io.sluice.codegen.Proto;

/**
 * Schedule counters of a queue.
 *
 * @param nextNumber number of the next schedule, from 1; never reused
 * @param dueFloorMillis lower bound of the times at which schedules are due; {@link Long#MAX_VALUE} if there are none
 * @param size of the schedules from {@code firstSized} on
 * @param firstSized number of the first schedule whose size was counted; 0 before there is one
 */
public record ScheduleStateRow(
        long nextNumber,
        long count,
        long dueFloorMillis,
        @Proto(absent = "NONE") StoredSize size,
        long firstSized) {
    public static final ScheduleStateRow EMPTY = new ScheduleStateRow(1, 0, Long.MAX_VALUE, StoredSize.NONE, 0);
}
