package io.sluice.node.raft.api;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import java.io.IOException;
import java.nio.file.Path;

/** Source of checkpoints for a replica that is too far behind its leader's log. */
public interface CheckpointSource {
    /**
     * Copies a checkpoint of another node's replica into an empty directory. Blocks until the copy is complete.
     *
     * @param own a checkpoint of this node, whose files need not be fetched
     * @param downloads a directory that keeps its content from one attempt to the next
     * @return a position that the checkpoint reflects at least
     * @throws IOException if the copy is incomplete; the fetch will be retried
     */
    LogPosition fetch(NodeId from, TabletId tablet, Path into, Path own, Path downloads) throws IOException;

    /** Uses a checkpoint of this node's replica while it exists. */
    interface Use<R> {
        /**
         * Reads the files in a directory, which is deleted afterwards.
         *
         * @param position a position that the checkpoint reflects at least
         */
        R use(Path directory, LogPosition position) throws IOException;
    }
}
