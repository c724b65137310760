package io.sluice.node.worker.link;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** How many calls a link may have running: one more after each success, and after a failure one a second. */
final class CallWindow {
    /** With ten messages in each and a round trip of 100 ms, that is 3,000 messages a second. */
    static final int CALLS_MAX = 32;

    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier clockNanos;
    private int limit = 1;
    private int running;
    private long resumeNanos;

    CallWindow(LongSupplier clockNanos) {
        this.clockNanos = clockNanos;
        this.resumeNanos = clockNanos.getAsLong();
    }

    int room() {
        return clockNanos.getAsLong() - resumeNanos < 0 ? 0 : Math.max(0, limit - running);
    }

    int running() {
        return running;
    }

    void begin() {
        running++;
    }

    /** @param limitMax how many such calls are worth having */
    void succeeded(int limitMax) {
        running--;
        limit = Math.max(1, Math.min(limit + 1, Math.min(limitMax, CALLS_MAX)));
    }

    void failed() {
        running--;
        limit = 1;
        resumeNanos = clockNanos.getAsLong() + PAUSE_NANOS;
    }
}
