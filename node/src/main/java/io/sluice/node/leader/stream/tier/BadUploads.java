package io.sluice.node.leader.stream.tier;

import io.sluice.node.model.Backoff;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Pauses trims after an object was read back missing or damaged. Each trim that finds one starts another upload, so a
 * store that damages all objects would be filled without end, and without a problem to show. For one thread.
 */
final class BadUploads {
    private static final Backoff BACKOFF = Backoff.doubling(5_000, 600_000);

    private final LongSupplier nanos;
    private String object = "";
    private long foundNanos;
    private int badRounds;

    BadUploads(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Ends a round of trims. The pause doubles with each round in a row that has found a bad object. */
    void roundFound(String badObject) {
        object = badObject;
        foundNanos = nanos.getAsLong();
        badRounds++;
    }

    void roundWasClean() {
        badRounds = 0;
    }

    /** Throws during a pause, so that the node reports a problem for as long. */
    void requireNoPause() throws IOException {
        if (badRounds > 0
                && TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - foundNanos) < BACKOFF.millisAfter(badRounds)) {
            throw new IOException("the store has lost or damaged " + object + "; its records are uploaded again");
        }
    }
}
