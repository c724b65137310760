package io.sluice.node.machine.part;

import io.sluice.node.model.ResourceId;
import io.sluice.node.model.quota.QueueLimits;
import io.sluice.node.model.quota.ResourceSize;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.QueueStateRow;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.ScheduleStateRow;
import io.sluice.node.state.queue.ScheduleTables;
import io.sluice.node.state.queue.StoredSize;

/** Reads what a queue stores from its counters. */
public final class QueueSizes {
    private QueueSizes() {}

    /** Its messages and its schedules, as the last command has left them. */
    public static ResourceSize of(View view, ResourceId queue, QueueLimits limits) {
        Keys.OfResource key = new Keys.OfResource(queue);
        return ofMessages(view, queue, limits)
                .plus(of(queue, view.get(ScheduleTables.STATES, key).orElse(ScheduleStateRow.EMPTY), limits));
    }

    /** Without its schedules. */
    public static ResourceSize ofMessages(View view, ResourceId queue, QueueLimits limits) {
        return of(
                queue, view.get(QueueTables.STATES, new Keys.OfResource(queue)).orElse(QueueStateRow.EMPTY), limits);
    }

    static ResourceSize of(ResourceId queue, QueueStateRow row, QueueLimits limits) {
        return of(queue, row.messages(), row.size(), limits);
    }

    static ResourceSize of(ResourceId queue, ScheduleStateRow row, QueueLimits limits) {
        return of(queue, row.count(), row.size(), limits);
    }

    private static ResourceSize of(ResourceId queue, long messages, StoredSize sized, QueueLimits limits) {
        return new ResourceSize(queue, messages, sized.bytes(), messages - sized.messages(), Long.MAX_VALUE, limits, 0);
    }
}
