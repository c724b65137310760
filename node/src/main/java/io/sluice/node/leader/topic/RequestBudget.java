package io.sluice.node.leader.topic;

/**
 * Bounds the in-flight requests to all endpoints of one protocol. A quarter is reserved for endpoints that answer
 * quickly, so that slow ones cannot starve them.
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

    /** Counts a request as in flight; run the result to release it. */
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
