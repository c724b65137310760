package io.sluice.node.worker.handler;

import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;

/**
 * How many calls one URL gets. Invariants: {@code 0 <= limit <= concurrency}, and the limit is 0 only while it is
 * failing.
 *
 * @param failing whether it gets only single trial calls, the next one at {@code nextTrialNanos}
 */
record Pace(
        int concurrency, int limit, int successesUntilGrowth, boolean failing, int failedTrials, long nextTrialNanos) {

    static Pace full(int concurrency) {
        return new Pace(concurrency, concurrency, 0, false, 0, 0);
    }

    int room(int running, boolean trialRuns, long nowNanos) {
        if (failing) {
            return !trialRuns && running < concurrency && nowNanos - nextTrialNanos >= 0 ? 1 : 0;
        }
        return Math.max(0, limit - running);
    }

    /** Each success adds a call, so the limit doubles with each round of calls. */
    Pace afterSuccess(EndedCall call) {
        int grown = Math.min(concurrency, Math.max(limit, call.stillRunning() + 1) + 1);
        return successesUntilGrowth > 0
                ? new Pace(concurrency, limit, successesUntilGrowth - 1, false, 0, 0)
                : new Pace(concurrency, grown, 0, false, 0, 0);
    }

    /**
     * The failed call is not replaced.
     *
     * @param pauseMillis by the number of the next trial call, from 1
     * @param roundsWithoutGrowth for how many rounds of successful calls the lower limit stays
     */
    Pace slowedDown(EndedCall call, IntToLongFunction pauseMillis, int roundsWithoutGrowth) {
        int lower = Math.min(limit, call.stillRunning());
        int trials = failedTrials + (call.trial() ? 1 : 0);
        long nextNanos = call.nowNanos() + TimeUnit.MILLISECONDS.toNanos(pauseMillis.applyAsLong(trials + 1));
        return new Pace(concurrency, lower, roundsWithoutGrowth * lower, true, trials, nextNanos);
    }
}
