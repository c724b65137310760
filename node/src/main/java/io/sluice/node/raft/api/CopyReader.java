package io.sluice.node.raft.api;

import io.sluice.node.state.View;

/** Reads a copy of a replica's rows. */
public interface CopyReader<R> {
    /** Reads the rows, which reflect the log up to exactly this position. */
    R at(LogPosition position, View rows);
}
