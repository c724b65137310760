package io.sluice.client.transport;

import java.util.concurrent.TimeUnit;

/**
 * How long a stream may be silent. A large response on a slow link looks like silence, so each silence doubles the
 * limit for a while. gRPC's keepalive, which sees each frame, still ends a really silent connection. Not thread-safe.
 */
public final class SilenceTimeout {
    private static final long REMEMBERED_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final int FACTOR_MAX = 32;

    private final long firstNanos;
    private int factor = 1;
    private long silentNanos;

    public SilenceTimeout(long firstNanos) {
        this.firstNanos = firstNanos;
    }

    public long limitNanos(long nowNanos) {
        return firstNanos * factor(nowNanos);
    }

    /** Records that a stream was abandoned for its silence. */
    public void ranOut(long nowNanos) {
        factor = Math.min(FACTOR_MAX, 2 * factor(nowNanos));
        silentNanos = nowNanos;
    }

    private int factor(long nowNanos) {
        return nowNanos - silentNanos > REMEMBERED_NANOS ? 1 : factor;
    }
}
