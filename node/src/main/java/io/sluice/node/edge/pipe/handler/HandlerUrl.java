package io.sluice.node.edge.pipe.handler;

import java.net.URI;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * How many calls one URL takes. After it was unreachable or has throttled, it pauses and then takes a single call,
 * until one gets through. Not thread-safe.
 */
final class HandlerUrl {
    private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);
    private static final long ASKED_PAUSE_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

    private final URI url;
    private final int concurrency;
    private int calls;
    private boolean unavailable;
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
        return calls == 0 && nowNanos - pausedUntilNanos >= 0 ? 1 : 0;
    }

    void begin() {
        calls++;
    }

    /** Ends a call that the handler has taken, whatever became of it. */
    void taken() {
        calls--;
        unavailable = false;
    }

    /** Ends a call that was not taken. Pauses double. Returns for how long it will have been unavailable by then. */
    Duration refused(long nowNanos, long retryAfterMillis) {
        calls--;
        if (!unavailable) {
            unavailable = true;
            unavailableSinceNanos = nowNanos;
        }
        long pauseNanos = Math.max(PAUSE_NANOS_MIN, Math.min(PAUSE_NANOS_MAX, nowNanos - unavailableSinceNanos));
        long askedNanos = Math.min(ASKED_PAUSE_NANOS_MAX, TimeUnit.MILLISECONDS.toNanos(retryAfterMillis));
        pausedUntilNanos = nowNanos + Math.max(pauseNanos, askedNanos);
        return Duration.ofNanos(pausedUntilNanos - unavailableSinceNanos);
    }
}
