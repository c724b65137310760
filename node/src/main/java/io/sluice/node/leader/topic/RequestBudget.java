package io.sluice.node.leader.topic;

/**
 * Bounds the requests that all endpoints of one protocol have on their way. Slow endpoints hold their part for long, so
 * a quarter is kept from them.
 */
final class RequestBudget {
    /** An endpoint is slow while its last attempt took this long, whatever the outcome. */
    static final int SLOW_MILLIS = 2_000;

    /** 1,000 small requests, or fewer large ones. */
    private static final long BYTES_MAX = 16 << 20;

    private static final long SLOW_BYTES_MAX = BYTES_MAX / 4 * 3;
    private static final int REQUEST_BYTES_MIN = 16 << 10;

    private long usedBytes;
    private long slowBytes;

    boolean admits(boolean slow) {
        return usedBytes < BYTES_MAX && (!slow || slowBytes < SLOW_BYTES_MAX);
    }

    /** Counts a request until the result is run. */
    Runnable take(int messageBytes, boolean slow) {
        long cost = Math.max(REQUEST_BYTES_MIN, messageBytes);
        count(cost, slow);
        return () -> count(-cost, slow);
    }

    private void count(long bytes, boolean slow) {
        usedBytes += bytes;
        slowBytes += slow ? bytes : 0;
    }
}
