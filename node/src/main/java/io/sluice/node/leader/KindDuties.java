package io.sluice.node.leader;

import java.util.List;

/** Creates the duties of one kind whenever this node becomes the leader of a tablet. */
public interface KindDuties {
    List<Duty> create(LeaderContext context, OutboxDispatcher outbox);
}
