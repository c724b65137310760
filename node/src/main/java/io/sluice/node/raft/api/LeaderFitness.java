package io.sluice.node.raft.api;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.Set;

/** Tells Raft which nodes are unfit to lead. Its methods do not block. The defaults take every node for fit. */
public interface LeaderFitness {
    /** Whether this node may stand for election. It votes either way. */
    default boolean mayStand(TabletId tablet) {
        return true;
    }

    /** The other nodes that get a leadership only if no fit one can take it. */
    default Set<NodeId> unfitNodes() {
        return Set.of();
    }

    /** Called before this node steps down because a tablet commits nothing. */
    default void stalled(TabletId tablet, List<NodeId> voters) {}
}
