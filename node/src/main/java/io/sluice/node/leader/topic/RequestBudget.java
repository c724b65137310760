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
    private long unwrittenBytes;

    boolean admits(boolean slow) {
        return usedBytes < BYTES_MAX && (!slow || slowBytes < SLOW_BYTES_MAX);
    }

    /** Whether so much of large messages is not yet written that each endpoint should get only one request. */
    boolean isCongested() {
        return unwrittenBytes > BYTES_MAX / 8;
    }

    /** A request in flight. */
    final class Request {

        private final boolean slow;

        private long excessBytes;

        Request(int messageBytes, boolean slow) {
            this.slow = slow;
            excessBytes = Math.max(0, messageBytes - REQUEST_BYTES_MIN);
            unwrittenBytes += excessBytes;
            count(REQUEST_BYTES_MIN + excessBytes, slow);
        }

        /** From now on it counts as a small request. Can be repeated. */
        void written() {
            count(-excessBytes, slow);
            unwrittenBytes -= excessBytes;
            excessBytes = 0;
        }

        void ended() {
            written();
            count(-REQUEST_BYTES_MIN, slow);
        }
    }

    private void count(long bytes, boolean slow) {
        usedBytes += bytes;
        slowBytes += slow ? bytes : 0;
    }
}
