package io.sluice.node.cluster.disk;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Times one sync after the other on another thread, so that its callers never wait for the disk. Thread-safe. */
final class SyncTimer {
    private final Runnable sync;
    private final Executor executor;
    private final LongSupplier nanoClock;

    private boolean running;
    private long beganNanos;
    private int overdueChecks;
    private long lastMicros;

    SyncTimer(Runnable sync, Executor executor, LongSupplier nanoClock) {
        this.sync = sync;
        this.executor = executor;
        this.nanoClock = nanoClock;
    }

    /**
     * Begins the next sync unless one still runs. Returns how many calls in a row have found it running. Counted in
     * calls, so that a pause of the process does not look like a disk that hangs.
     */
    synchronized int beginNext() {
        if (running) {
            return ++overdueChecks;
        }
        running = true;
        overdueChecks = 0;
        beganNanos = nanoClock.getAsLong();
        executor.execute(() -> {
            sync.run();
            ended();
        });
        return 0;
    }

    /** How long the last sync took, or the running one so far if that is longer; 0 only before the first. */
    synchronized long micros() {
        return running ? Math.max(lastMicros, elapsedMicros()) : lastMicros;
    }

    private synchronized void ended() {
        lastMicros = elapsedMicros();
        running = false;
    }

    private long elapsedMicros() {
        return Math.max(1, TimeUnit.NANOSECONDS.toMicros(nanoClock.getAsLong() - beganNanos));
    }
}
