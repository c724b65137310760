package io.sluice.node.worker.handler;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The share of items that fail at one URL, and the attempts that failures may use up while that share is high. A few a
 * minute are allowed, so that a queue of bad items is still emptied in the end.
 *
 * @param mixedForNanos for how long items have succeeded while many have failed
 * @param savedSinceNanos attempts have been saved since then
 */
record AttemptBudget(double failureRate, long lastSuccessNanos, long mixedForNanos, long savedSinceNanos) {
    static final double LOW_RATE = 0.25;

    /** The rate is about that of the last 32 items. */
    private static final double KEPT_PER_ITEM = 31.0 / 32;

    private static final long NANOS_PER_ATTEMPT = TimeUnit.SECONDS.toNanos(20);
    private static final long SAVED_NANOS_MAX = 32 * NANOS_PER_ATTEMPT;

    /** The most that the time between two successes counts: the handler may have been down, or the pipe idle. */
    private static final long GAP_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    static AttemptBudget full(long nowNanos) {
        return new AttemptBudget(0, nowNanos, 0, nowNanos - SAVED_NANOS_MAX);
    }

    boolean failuresAreRare() {
        return failureRate < LOW_RATE;
    }

    AttemptBudget after(int delivered, int failed, long nowNanos) {
        int items = delivered + failed;
        double kept = Math.pow(KEPT_PER_ITEM, items);
        double rate = items == 0 ? failureRate : kept * failureRate + (1 - kept) * failed / items;
        if (delivered == 0) {
            return new AttemptBudget(rate, lastSuccessNanos, mixedForNanos, savedSinceNanos);
        }
        long mixedNanos = failuresAreRare() ? 0 : mixedForNanos + Math.min(GAP_NANOS_MAX, nowNanos - lastSuccessNanos);
        return new AttemptBudget(rate, nowNanos, mixedNanos, savedSinceNanos);
    }

    /** With one attempt less; empty if none is saved. */
    Optional<AttemptBudget> spent(long nowNanos) {
        long leftNanos = Math.min(SAVED_NANOS_MAX, nowNanos - savedSinceNanos) - NANOS_PER_ATTEMPT;
        return leftNanos < 0
                ? Optional.empty()
                : Optional.of(new AttemptBudget(failureRate, lastSuccessNanos, mixedForNanos, nowNanos - leftNanos));
    }
}
