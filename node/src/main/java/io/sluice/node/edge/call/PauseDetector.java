package io.sluice.node.edge.call;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tells whether this process has just resumed from a long pause. Requests that it reads then may have lain in its
 * sockets for longer than tablets remember request ids, and other nodes may have executed their retries. Thread-safe.
 */
public final class PauseDetector {
    public static final long TICK_MILLIS = 1_000;

    private static final long LONG_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(45);

    /** Enough to read what the sockets hold. */
    private static final int DRAINING_TICKS = 4;

    private final LongSupplier nanos;
    private volatile State state;

    private record State(long tickNanos, int drainingTicks) {}

    public PauseDetector(LongSupplier nanos) {
        this.nanos = nanos;
        this.state = new State(nanos.getAsLong(), 0);
    }

    /** To be called by one thread, every {@link #TICK_MILLIS}. */
    public void tick() {
        long nowNanos = nanos.getAsLong();
        State last = state;
        state = new State(
                nowNanos,
                nowNanos - last.tickNanos > LONG_PAUSE_NANOS ? DRAINING_TICKS : Math.max(0, last.drainingTicks - 1));
    }

    public boolean hasJustResumed() {
        State last = state;
        return last.drainingTicks > 0 || nanos.getAsLong() - last.tickNanos > LONG_PAUSE_NANOS;
    }
}
