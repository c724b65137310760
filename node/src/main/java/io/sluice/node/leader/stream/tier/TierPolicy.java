package io.sluice.node.leader.stream.tier;

import java.util.List;

/** This cluster, and the settings of its tier. */
public record TierPolicy(String clusterId, List<String> adoptedClusters, long deleteDelayMillis) {
    /** An upload may take as long as the delay of deletions, within these bounds. Then it is garbage. */
    private static final long UPLOAD_MILLIS_MIN = 20_000;

    private static final long UPLOAD_MILLIS_MAX = 3_600_000;

    /** How long an upload may take, and how long a deletion is put off. */
    long graceMillis() {
        return Math.min(UPLOAD_MILLIS_MAX, Math.max(UPLOAD_MILLIS_MIN, deleteDelayMillis));
    }
}
