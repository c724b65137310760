package io.sluice.node.leader.stream.tier;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Pauses trims after an object was read back missing or damaged. Each trim that finds one starts another upload, so a
 * store that damages all objects would be filled without end, and without a problem to show. For one thread.
 */
final class BadUploads {
    private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

    private final LongSupplier nanos;
    private String object = "";
    private long foundNanos;
    private long pauseNanos;

    BadUploads(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Ends a round of trims. The pause doubles with each round in a row that has found a bad object. */
    void roundFound(String badObject) {
        object = badObject;
        foundNanos = nanos.getAsLong();
        pauseNanos = Math.min(PAUSE_NANOS_MAX, Math.max(PAUSE_NANOS_MIN, 2 * pauseNanos));
    }

    void roundWasClean() {
        pauseNanos = 0;
    }

    /** Throws during a pause, so that the node reports a problem for as long. */
    void requireNoPause() throws IOException {
        if (pauseNanos > 0 && nanos.getAsLong() - foundNanos < pauseNanos) {
            throw new IOException("the store has lost or damaged " + object + "; its records are uploaded again");
        }
    }
}
