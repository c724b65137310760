package io.sluice.node.worker.pipe;

import java.util.Optional;

/** The records of one shard that a pipe could not deliver: which, how often, and since when. */
public final class ShardRetries {
    public static final long PAUSE_MILLIS_MIN = 1_000;
    private static final long PAUSE_MILLIS_MAX = 30_000;

    private long failedFirst;
    private long failedLast;
    private int attempts;
    private Optional<PipeHealth.Blocked> blocked = Optional.empty();

    /** Counts an attempt for the records with these numbers. Those of earlier records no longer count. */
    public void failed(long first, long last) {
        attempts = first == failedFirst ? attempts + 1 : 1;
        failedFirst = first;
        failedLast = last;
    }

    /** Failed records are repeated without newer ones, which have all their attempts. */
    public boolean hasFailed(long number) {
        return number <= failedLast;
    }

    public int attempts() {
        return attempts;
    }

    public long pauseMillis() {
        return Math.min(PAUSE_MILLIS_MAX, PAUSE_MILLIS_MIN << Math.min(attempts - 1, 5));
    }

    /** @param progressed whether earlier records of the batch were delivered */
    public void block(String error, boolean progressed) {
        long sinceNanos = blocked.filter(before -> !progressed)
                .map(PipeHealth.Blocked::sinceNanos)
                .orElseGet(System::nanoTime);
        blocked = Optional.of(new PipeHealth.Blocked(sinceNanos, error));
    }

    public void unblock() {
        blocked = Optional.empty();
    }

    public Optional<PipeHealth.Blocked> blocked() {
        return blocked;
    }
}
