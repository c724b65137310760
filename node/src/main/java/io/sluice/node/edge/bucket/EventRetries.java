package io.sluice.node.edge.bucket;

import io.grpc.Status;
import io.sluice.node.api.call.Failures;
import io.sluice.node.edge.call.StatusMapping;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Repeats the call that stores an event while the cluster is busy or has no leader, because an object store may not.
 *
 * @param afterPause runs a task after {@link #PAUSE_MILLIS}
 */
public record EventRetries(LongSupplier clockNanos, Executor afterPause) {
    public static final long PAUSE_MILLIS = 500;

    static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final Set<Status.Code> TEMPORARY =
            Set.of(Status.Code.RESOURCE_EXHAUSTED, Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);

    /** Fails as the last attempt did. */
    public <T> CompletableFuture<Void> store(Supplier<CompletableFuture<T>> call) {
        return attempt(call, clockNanos.getAsLong()).thenAccept(stored -> {});
    }

    private <T> CompletableFuture<T> attempt(Supplier<CompletableFuture<T>> call, long beganNanos) {
        return call.get()
                .exceptionallyCompose(thrown -> isTemporary(thrown)
                                && clockNanos.getAsLong() - beganNanos < PATIENCE.toNanos()
                        ? CompletableFuture.allOf().thenComposeAsync(paused -> attempt(call, beganNanos), afterPause)
                        : CompletableFuture.failedFuture(thrown));
    }

    private static boolean isTemporary(Throwable thrown) {
        return TEMPORARY.contains(StatusMapping.status(Failures.error(thrown)).getCode());
    }
}
