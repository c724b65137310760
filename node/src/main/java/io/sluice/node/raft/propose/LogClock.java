package io.sluice.node.raft.propose;

import java.util.function.LongSupplier;

/**
 * Clock of one tablet's log time, which stamps entries and decides when deadlines are due. It follows the cluster
 * clock. If log time is ahead because the clocks were ahead and have been corrected, it advances at three quarters of
 * the speed until both agree. It cannot go back, and if it stopped, every lease, delay and schedule of the tablet would
 * stop, too. Thread-safe.
 */
public final class LogClock {
    private final LongSupplier clockMillis;
    private final LongSupplier steadyMillis;

    /** The stamp of an entry, and the steady time at which it was reached. */
    private long reachedMillis;

    private long reachedAtMillis;

    /**
     * Creates the clock of a tablet without entries.
     *
     * @param clockMillis epoch milliseconds; may jump in either direction
     * @param steadyMillis milliseconds since an arbitrary moment; never jumps
     */
    public LogClock(LongSupplier clockMillis, LongSupplier steadyMillis) {
        this.clockMillis = clockMillis;
        this.steadyMillis = steadyMillis;
    }

    /** Current log time, epoch milliseconds: the stamp that an entry would get now. */
    public synchronized long millis() {
        return Math.max(clockMillis.getAsLong(), leastMillis(steadyMillis.getAsLong()));
    }

    /** Returns the stamp of the next entry. Stamps never decrease. */
    synchronized long stamp() {
        long stampMillis = millis();
        reached(stampMillis);
        return stampMillis;
    }

    /** Records the stamp of an entry that is in the log or about to be appended. */
    public synchronized void reached(long stampMillis) {
        long steady = steadyMillis.getAsLong();
        // While log time is ahead, keep the same reference point: a new one per entry would lose a fraction of a
        // millisecond each time.
        if (stampMillis > leastMillis(steady)) {
            reachedMillis = stampMillis;
            reachedAtMillis = steady;
        }
    }

    /** How far log time is ahead of the cluster clock; 0 if it is not. */
    public synchronized long aheadMillis() {
        return Math.max(0, leastMillis(steadyMillis.getAsLong()) - clockMillis.getAsLong());
    }

    /** Lower bound of log time at a steady time. */
    private long leastMillis(long steady) {
        return reachedMillis + (steady - reachedAtMillis) * 3 / 4;
    }
}
