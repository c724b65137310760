package io.sluice.node.worker.pipe;

import io.sluice.node.model.Backoff;
import java.util.Optional;

/** The first record of a shard that a pipe could not deliver: how often, and since when. */
public final class ShardRetries {
    private static final Backoff BACKOFF = Backoff.doubling(1_000, 30_000);

    private long failedNumber;
    private int attempts;
    private Optional<PipeHealth.Blocked> blocked = Optional.empty();

    /** Counts an attempt for a record. Those of earlier records no longer count. */
    public void failed(long number) {
        attempts = number == failedNumber ? attempts + 1 : 1;
        failedNumber = number;
    }

    public int attempts() {
        return attempts;
    }

    public long pauseMillis() {
        return BACKOFF.millisAfter(attempts);
    }

    /** The shard stays blocked since its first failure. */
    public void block(String error, long nowNanos) {
        blocked = Optional.of(new PipeHealth.Blocked(
                blocked.map(PipeHealth.Blocked::sinceNanos).orElse(nowNanos), error));
    }

    public void unblock() {
        blocked = Optional.empty();
    }

    Optional<PipeHealth.Blocked> blocked() {
        return blocked;
    }
}
