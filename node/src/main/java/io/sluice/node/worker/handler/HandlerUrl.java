package io.sluice.node.worker.handler;

import com.google.common.collect.Maps;
import io.sluice.node.model.Backoff;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * How many calls one URL gets. Its limit follows its results. Once calls for three different items have failed in a
 * row, no failed call is replaced, and the URL gets only single trial calls, with a growing pause between them. Each
 * success adds a call again, so the limit doubles with each round of calls. Not thread-safe.
 */
final class HandlerUrl {
    /** So many different items may fail in a row by their own fault. */
    private static final int FAILURES_TOLERATED = 2;

    /** So many calls with new items hardly fail in a row unless the handler is down. */
    private static final int NEW_FAILURES_OF_AN_OUTAGE = 8;

    /** After failures that no item can have caused. */
    private static final Backoff OUTAGE_PAUSE = new Backoff(100, 20_000, 12);

    /** After the others. It stays short, because a run of bad messages looks the same, and good ones wait behind it. */
    private static final Backoff FAILURE_PAUSE = new Backoff(50, 1_000, 2);

    /** After an overload, the limit stays for so many rounds of calls. */
    private static final int ROUNDS_WITHOUT_GROWTH = 4;

    private static final long ASKED_PAUSE_MILLIS_MAX = TimeUnit.MINUTES.toMillis(5);

    private final URI url;
    private final int concurrency;
    private final AttemptBudget attempts;

    /** The first items of the calls that have failed since the last success, and whether each has failed alone. */
    private final Map<String, Boolean> failures = new LinkedHashMap<>();

    // Invariants: 0 <= limit <= concurrency, and running <= concurrency. The limit is 0 only while it is failing.
    private int limit;
    private int running;
    private boolean failing;
    private int successesUntilGrowth;
    private int failedTrials;
    private int newFailures;
    private Optional<Call> trial = Optional.empty();
    private long nextTrialNanos;

    /** From Retry-After. It holds even if an earlier call succeeds meanwhile. */
    private OptionalLong pausedUntilNanos = OptionalLong.empty();

    HandlerUrl(URI url, int concurrency, long nowNanos) {
        this.attempts = new AttemptBudget(nowNanos);
        this.url = url;
        this.concurrency = concurrency;
        this.limit = concurrency;
    }

    URI url() {
        return url;
    }

    AttemptBudget attempts() {
        return attempts;
    }

    boolean isFailing() {
        return failing;
    }

    /** Then even a known bad item may fail through no fault of its own. */
    boolean isDown() {
        return newFailures >= NEW_FAILURES_OF_AN_OUTAGE;
    }

    /** Counts a call whose first item had never failed before. */
    void failedNewItem() {
        newFailures = Math.min(NEW_FAILURES_OF_AN_OUTAGE, newFailures + 1);
    }

    int room(long nowNanos) {
        if (pausedUntilNanos.isPresent() && nowNanos - pausedUntilNanos.getAsLong() < 0) {
            return 0;
        }
        if (!failing) {
            return Math.max(0, limit - running);
        }
        return trial.isEmpty() && running < concurrency && nowNanos - nextTrialNanos >= 0 ? 1 : 0;
    }

    Call begin(long nowNanos) {
        running++;
        Call call = new Call(nowNanos);
        if (failing) {
            trial = Optional.of(call);
        }
        return call;
    }

    void pause(long millis, long nowNanos) {
        pausedUntilNanos =
                OptionalLong.of(nowNanos + TimeUnit.MILLISECONDS.toNanos(Math.min(ASKED_PAUSE_MILLIS_MAX, millis)));
    }

    /** A running call. One of its methods ends it. */
    final class Call {
        private final long beganNanos;

        private Call(long beganNanos) {
            this.beganNanos = beganNanos;
        }

        long millisUntil(long nowNanos) {
            return TimeUnit.NANOSECONDS.toMillis(nowNanos - beganNanos);
        }

        /** Its result says nothing about the URL. */
        void end() {
            running--;
            trial = trial.filter(other -> !other.equals(this));
        }

        /** Returns the items that have failed alone just before. */
        List<String> succeeded() {
            List<String> bad = failures.isEmpty()
                    ? List.of()
                    : List.copyOf(Maps.filterValues(failures, alone -> alone).keySet());
            if (successesUntilGrowth > 0) {
                successesUntilGrowth--;
            } else {
                limit = Math.min(concurrency, Math.max(limit, running) + 1);
            }
            failing = false;
            failedTrials = 0;
            newFailures = 0;
            failures.clear();
            end();
            return bad;
        }

        /** @param busyMillis for how long the handler may go on with it; the next trial call waits for that */
        void failed(String firstItem, boolean alone, long busyMillis, long nowNanos) {
            failed(firstItem, alone, FAILURE_PAUSE, nowNanos);
            long busyUntilNanos =
                    nowNanos + TimeUnit.MILLISECONDS.toNanos(Math.min(OUTAGE_PAUSE.maxMillis(), busyMillis));
            if (failing && busyUntilNanos - nextTrialNanos > 0) {
                nextTrialNanos = busyUntilNanos;
            }
        }

        private void failed(String firstItem, boolean alone, Backoff pause, long nowNanos) {
            if (failures.size() <= FAILURES_TOLERATED + concurrency) {
                failures.merge(firstItem, alone, Boolean::logicalOr);
            }
            if (failing || failures.size() > FAILURES_TOLERATED) {
                slowDown(pause, nowNanos);
            } else {
                end();
            }
        }

        /** The handler has said that it is busy, so the calls that it has are what it takes. */
        void refused(String firstItem, long nowNanos) {
            failed(firstItem, false, OUTAGE_PAUSE, nowNanos);
            if (failing) {
                successesUntilGrowth = ROUNDS_WITHOUT_GROWTH * limit;
            }
        }

        void gotNoConnection(long nowNanos) {
            slowDown(OUTAGE_PAUSE, nowNanos);
        }

        private void slowDown(Backoff pause, long nowNanos) {
            failedTrials += trial.filter(this::equals).isPresent() ? 1 : 0;
            end();
            failing = true;
            limit = Math.min(limit, running);
            successesUntilGrowth = 0;
            nextTrialNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(pause.millisAfter(failedTrials + 1));
        }
    }
}
