package io.sluice.node.worker.handler;

import java.net.URI;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * How many calls one URL takes. After it was unreachable or has throttled, it pauses and then takes a single call,
 * until one gets through. Not thread-safe.
 */
final class HandlerUrl {
    private static final int FAILURES_MAX = 3;
    private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);
    private static final long ASKED_PAUSE_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

    private final URI url;
    private final int concurrency;
    private int calls;
    private boolean unavailable;
    private boolean probing;
    private int failuresInARow;
    private long unavailableSinceNanos;
    private long pausedUntilNanos;

    HandlerUrl(URI url, int concurrency) {
        this.url = url;
        this.concurrency = concurrency;
    }

    URI url() {
        return url;
    }

    int room(long nowNanos) {
        if (!unavailable) {
            return concurrency - calls;
        }
        return !probing && calls < concurrency && !isPaused(nowNanos) ? 1 : 0;
    }

    void begin() {
        calls++;
        probing = unavailable;
    }

    /** Whether its last call has not failed. */
    boolean isHealthy() {
        return !unavailable && failuresInARow == 0;
    }

    /** Ends a call that has not failed as a whole. */
    void taken(long nowNanos) {
        answered(nowNanos);
        failuresInARow = 0;
    }

    /** Ends a failed call. A URL that fails quickly would get most batches, so it pauses while another one works. */
    void failed(long nowNanos, boolean anotherWorks) {
        if (++failuresInARow >= FAILURES_MAX && anotherWorks) {
            var unused = refused(nowNanos, 0);
        } else {
            answered(nowNanos);
        }
    }

    /** A call that ends during a pause began before it, and does not end it. */
    private void answered(long nowNanos) {
        end();
        unavailable = isPaused(nowNanos);
    }

    private void end() {
        calls--;
        probing = false;
    }

    private boolean isPaused(long nowNanos) {
        return unavailable && nowNanos - pausedUntilNanos < 0;
    }

    /** Ends a call that was not taken. Pauses double. Returns for how long it will have been unavailable by then. */
    Duration refused(long nowNanos, long retryAfterMillis) {
        end();
        long leftNanos = isPaused(nowNanos) ? pausedUntilNanos - nowNanos : 0;
        if (!unavailable) {
            unavailable = true;
            unavailableSinceNanos = nowNanos;
        }
        long pauseNanos = Math.max(PAUSE_NANOS_MIN, Math.min(PAUSE_NANOS_MAX, nowNanos - unavailableSinceNanos));
        long askedNanos = Math.min(ASKED_PAUSE_NANOS_MAX, TimeUnit.MILLISECONDS.toNanos(retryAfterMillis));
        pausedUntilNanos = nowNanos + Math.max(leftNanos, Math.max(pauseNanos, askedNanos));
        return Duration.ofNanos(pausedUntilNanos - unavailableSinceNanos);
    }
}
