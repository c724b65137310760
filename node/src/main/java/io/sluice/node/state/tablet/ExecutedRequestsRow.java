package io.sluice.node.state.tablet;

import java.util.List;

/** Hashes of request ids whose replies were dropped together, and the log time at which the last was executed. */
public record ExecutedRequestsRow(long millis, List<Long> hashes) {
    public ExecutedRequestsRow {
        hashes = List.copyOf(hashes);
    }
}
