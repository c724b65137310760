package io.sluice.node.state.tablet;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Downtimes;
import io.sluice.node.model.Format;

/**
 * Raft term, index and log time of the last applied entry.
 *
 * @param format version in force from the next entry on, see {@link Format}
 * @param downtimes those of the cluster, in force from the next entry on
 */
public record AppliedRow(
        long term,
        long index,
        long millis,
        int format,
        @Proto(inline = true) Downtimes downtimes) {
    public AppliedRow(long term, long index, long millis, int format) {
        this(term, index, millis, format, Downtimes.NONE);
    }
}
