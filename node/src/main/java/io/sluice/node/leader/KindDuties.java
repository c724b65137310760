package io.sluice.node.leader;

import io.sluice.node.machine.Effect;
import java.util.List;

/** Creates the duties of one kind whenever this node becomes the leader of a tablet. */
public interface KindDuties {
    List<Duty> create(LeaderContext context, OutboxDispatcher outbox);

    /** Hears the effects of every replica, whether it leads or not. Must not block. */
    default void applied(Effect effect) {}
}
