package io.sluice.node.edge.rebalance;

import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.List;

/**
 * The load of a tablet, in messages per second. A message counts when it enters or leaves a queue, and when a topic or
 * a stream gets it.
 *
 * @param fixed the part of {@code total} that belongs to topics and streams
 * @param queues those of its queues that may relocate; their load is a part of {@code total}
 */
record Load(TabletId tablet, long total, long fixed, List<Queue> queues) {
    record Queue(ResourceName name, long load) {}

    static Load idle(TabletId tablet) {
        return new Load(tablet, 0, 0, List.of());
    }
}
