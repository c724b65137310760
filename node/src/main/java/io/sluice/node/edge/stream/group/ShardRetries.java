package io.sluice.node.edge.stream.group;

import io.sluice.node.edge.pipe.PipeHealth;
import java.util.Optional;

/** The records of one shard that a pipe could not deliver: which, how often, and since when. */
final class ShardRetries {
    static final long PAUSE_MILLIS_MIN = 1_000;
    private static final long PAUSE_MILLIS_MAX = 30_000;

    private long failedFirst;
    private long failedLast;
    private int attempts;
    private Optional<PipeHealth.Blocked> blocked = Optional.empty();

    /** Counts an attempt for the records with these numbers. Those of earlier records no longer count. */
    void failed(long first, long last) {
        attempts = first == failedFirst ? attempts + 1 : 1;
        failedFirst = first;
        failedLast = last;
    }

    /** Failed records are repeated without newer ones, which have all their attempts. */
    boolean hasFailed(long number) {
        return number <= failedLast;
    }

    int attempts() {
        return attempts;
    }

    long pauseMillis() {
        return Math.min(PAUSE_MILLIS_MAX, PAUSE_MILLIS_MIN << Math.min(attempts - 1, 5));
    }

    /** @param progressed whether earlier records of the batch were delivered */
    void block(String error, boolean progressed) {
        long sinceNanos = blocked.filter(before -> !progressed)
                .map(PipeHealth.Blocked::sinceNanos)
                .orElseGet(System::nanoTime);
        blocked = Optional.of(new PipeHealth.Blocked(sinceNanos, error));
    }

    void unblock() {
        blocked = Optional.empty();
    }

    Optional<PipeHealth.Blocked> blocked() {
        return blocked;
    }
}
