package io.sluice.node.cluster.fitness;

/**
 * Why a node is unfit to lead.
 *
 * @param reason for people; it follows "because"
 */
record Finding(Severity severity, String reason) {
    /** From the mildest to the worst. A leadership only moves to a node that is better off, so it cannot circle. */
    enum Severity {
        NONE,
        PARTLY_CONNECTED,
        SLOW_DISK,
        CANNOT_SERVE;

        boolean isMilderThan(Severity other) {
            return compareTo(other) < 0;
        }
    }

    boolean cannotServe() {
        return severity == Severity.CANNOT_SERVE;
    }
}
