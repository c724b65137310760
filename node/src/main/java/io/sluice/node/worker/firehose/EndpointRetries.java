package io.sluice.node.worker.firehose;

import io.sluice.api.v1.Lease;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Decides when the batches for a failing HTTP endpoint are given up. Not thread-safe. */
final class EndpointRetries {
    /** By shard id. */
    private final Map<String, Failing> failing = new HashMap<>();

    private Optional<String> unanswered = Optional.empty();
    private long nextCallNanos;

    /** Since when the endpoint has taken no batch of a lease. Between two leases, another node may have succeeded. */
    private record Failing(Lease lease, long sinceNanos) {}

    void succeeded(Lease lease) {
        failing.remove(lease.getShardId());
        unanswered = Optional.empty();
    }

    void refused(Lease lease, long nowNanos) {
        noteFailure(lease, nowNanos);
        unanswered = Optional.empty();
    }

    void gotNoResponse(Lease lease, String reason, long calledNanos, long nowNanos) {
        noteFailure(lease, nowNanos);
        unanswered = Optional.of(reason);
        nextCallNanos = nowNanos + (nowNanos - calledNanos);
    }

    boolean areUsedUp(Lease lease, Duration retryFor, long nowNanos) {
        return failingUnder(lease)
                .filter(found -> nowNanos - found.sinceNanos() >= retryFor.toNanos())
                .isPresent();
    }

    /** Once the retries are used up, calls without a response take half of the time, or the backlog would expire. */
    Optional<String> reasonToSkipCall(Lease lease, Duration retryFor, long nowNanos) {
        return unanswered.filter(any -> nowNanos - nextCallNanos < 0 && areUsedUp(lease, retryFor, nowNanos));
    }

    private void noteFailure(Lease lease, long nowNanos) {
        if (failingUnder(lease).isEmpty()) {
            failing.put(lease.getShardId(), new Failing(lease, nowNanos));
        }
    }

    private Optional<Failing> failingUnder(Lease lease) {
        return Optional.ofNullable(failing.get(lease.getShardId()))
                .filter(found -> found.lease().equals(lease));
    }
}
