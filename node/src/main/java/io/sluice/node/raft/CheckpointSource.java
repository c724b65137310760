package io.sluice.node.raft;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import java.io.IOException;
import java.nio.file.Path;

/** Source of checkpoints for a replica that is too far behind its leader's log. */
public interface CheckpointSource {
    /**
     * Copies a checkpoint of another node's replica into an empty directory. Blocks until the copy is complete.
     *
     * @return a position that the checkpoint reflects at least
     * @throws IOException if the copy is incomplete; the fetch will be retried
     */
    LogPosition fetch(NodeId from, TabletId tablet, Path into) throws IOException;

    /** The same, but may take files from a checkpoint of this node instead of fetching them. */
    default LogPosition fetch(NodeId from, TabletId tablet, Path into, Path own) throws IOException {
        return fetch(from, tablet, into);
    }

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
