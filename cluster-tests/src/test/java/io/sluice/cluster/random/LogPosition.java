package io.sluice.cluster.random;

import java.util.Comparator;

/** An entry of a Raft log. The order is that of elections: by term, and then by index. */
record LogPosition(long term, long index) implements Comparable<LogPosition> {
    private static final Comparator<LogPosition> ORDER =
            Comparator.comparingLong(LogPosition::term).thenComparingLong(LogPosition::index);

    /** Whether one log can have both entries. */
    boolean fits(LogPosition other) {
        return term == other.term || Long.signum(term - other.term) == Long.signum(index - other.index);
    }

    @Override
    public int compareTo(LogPosition other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return term + ":" + index;
    }
}
