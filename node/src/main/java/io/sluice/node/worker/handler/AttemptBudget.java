package io.sluice.node.worker.handler;

import java.util.concurrent.TimeUnit;

/**
 * Decides whether a failure at one URL uses up an attempt. It does while few items fail. While many do, the handler is
 * the likely cause, and only a few failures a minute count, so that a queue of bad items is still emptied in the end.
 * Not thread-safe.
 */
final class AttemptBudget {
    static final double LOW_RATE = 0.25;

    /** The rate is about that of the last 32 items. */
    private static final double KEPT_PER_ITEM = 31.0 / 32;

    private static final int SAVED_MAX = 32;
    private static final long NANOS_PER_ATTEMPT = TimeUnit.SECONDS.toNanos(20);

    /** If many fail for so long while others succeed, those are bad after all. */
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(15);

    /** The most that the time between two successes counts: the handler may have been down, or the pipe idle. */
    private static final long GAP_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    private double failureRate;
    private long lastSuccessNanos;

    /** For how long items have succeeded while many have failed. */
    private long mixedForNanos;

    /** Attempts have been saved since then. */
    private long savedSinceNanos;

    AttemptBudget(long nowNanos) {
        this.lastSuccessNanos = nowNanos;
        this.savedSinceNanos = nowNanos - SAVED_MAX * NANOS_PER_ATTEMPT;
    }

    /** Items that are known to be bad are left out. */
    void record(int delivered, int failed, long nowNanos) {
        if (delivered > 0) {
            mixedForNanos =
                    failuresAreRare() ? 0 : mixedForNanos + Math.min(GAP_NANOS_MAX, nowNanos - lastSuccessNanos);
            lastSuccessNanos = nowNanos;
        }
        if (delivered + failed > 0) {
            double kept = Math.pow(KEPT_PER_ITEM, delivered + failed);
            failureRate = kept * failureRate + (1 - kept) * failed / (delivered + failed);
        }
    }

    /** Whether the items that fail beside a success are themselves the cause. */
    boolean blamesItems() {
        return failuresAreRare() || mixedForNanos > PATIENCE_NANOS;
    }

    private boolean failuresAreRare() {
        return failureRate < LOW_RATE;
    }

    /** Whether a failure counts although the handler may be the cause. */
    boolean trySpend(long nowNanos) {
        long savedNanos = Math.min(SAVED_MAX * NANOS_PER_ATTEMPT, nowNanos - savedSinceNanos);
        if (savedNanos < NANOS_PER_ATTEMPT) {
            return false;
        }
        savedSinceNanos = nowNanos - savedNanos + NANOS_PER_ATTEMPT;
        return true;
    }
}
