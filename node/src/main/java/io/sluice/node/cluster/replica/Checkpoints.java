package io.sluice.node.cluster.replica;

import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.CheckpointSource;
import java.io.IOException;

/** Creates checkpoints of this node's replicas. */
public interface Checkpoints {
    /** Creates a checkpoint of a replica, passes it to {@code use}, and deletes it. */
    <R> R withCheckpoint(TabletId tablet, CheckpointSource.Use<R> use) throws IOException;
}
