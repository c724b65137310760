package io.sluice.node.worker.firehose;

import io.sluice.api.v1.Lease;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.edge.call.ApiFailure;
import io.sluice.node.edge.call.ErrorShape;
import io.sluice.node.model.stream.PipeResource;
import io.sluice.node.worker.outbound.HandlerClient;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PlanSink;
import io.sluice.node.worker.pipe.ResourceSinks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Delivers the plans of one pipe on this node, one at a time. Confined to the pipe's executor. */
public final class DeliverySink implements PlanSink {
    /** Any node can repeat a plan, so a change or a stop does not wait long for one. */
    private static final long DRAIN_SECONDS = 3;

    /** A store that hangs fails no call, but must raise the alert too. */
    private static final long SLOW_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final int TOO_LARGE = 413;
    private static final Outcome ABORTED = Outcome.postponed(1, "", 0);

    private final DeliveryServices shared;
    private final ResourceSinks.Context context;
    private final Map<Long, Destination> versions = new HashMap<>();
    private final Destination current;
    private final EndpointRetries retries = new EndpointRetries();
    private CompletableFuture<Outcome> running = CompletableFuture.completedFuture(ABORTED);
    private long slowNanos;

    public DeliverySink(
            DeliveryServices shared,
            ResourceSinks.Context context,
            Function<PipeResource.Version, Destination> compile) {
        this.shared = shared;
        this.context = context;
        PipeResource resource = context.owned().resource();
        resource.versions().forEach(one -> versions.put(one.version(), compile.apply(one)));
        this.current = Objects.requireNonNull(versions.get(resource.current().version()));
    }

    @Override
    public BatchCounter newBatch() {
        return new BatchLimits(current, shared.batchBytesMax());
    }

    @Override
    public int room() {
        return running.isDone() ? 1 : 0;
    }

    @Override
    public CompletableFuture<Outcome> deliver(List<PlannedBatch> plans, Runnable sent) {
        PlannedBatch batch = plans.get(0);
        Destination planned = versions.get(batch.plan().version());
        if (planned == null) {
            // The settings are newer than this worker, whose successor will have them.
            return CompletableFuture.completedFuture(ABORTED);
        }
        CompletableFuture<Outcome> result = new CompletableFuture<>();
        PlanAttempt attempt = new PlanAttempt(shared, context, planned, batch, result);
        var unused = planned.endpoint()
                .map(former -> postToCurrentEndpoint(attempt, batch.lease(), former))
                .orElseGet(() -> attempt.write(Optional.empty()))
                .whenComplete((outcome, thrown) -> {
                    if (thrown != null) {
                        result.completeExceptionally(thrown);
                    } else {
                        batch.expired().goneBefore(batch.plan().first() + attempt.expired());
                        result.complete(outcome);
                    }
                });
        running = result;
        slowNanos = System.nanoTime() + SLOW_NANOS;
        return result;
    }

    /**
     * A plan keeps its settings, or its records would be in two objects. But an endpoint is promised only at least
     * once, and a corrected or removed URL should take effect at once. Without a URL the batch counts as failed, unless
     * the bucket has it as a backup anyway.
     */
    private CompletableFuture<Outcome> postToCurrentEndpoint(PlanAttempt attempt, Lease lease, HttpTarget planned) {
        return current.endpoint()
                .map(target -> post(attempt, lease, target, planned.backsUpAll()))
                .orElseGet(() -> attempt.write(
                        planned.backsUpAll() ? Optional.empty() : Optional.of("the endpoint was removed")));
    }

    private CompletableFuture<Outcome> post(PlanAttempt attempt, Lease lease, HttpTarget target, boolean backUp) {
        CompletableFuture<?> backup = backUp ? attempt.write(Optional.empty()) : CompletableFuture.allOf();
        Optional<String> failure = retries.reasonToSkipCall(lease, target.retryFor(), System.nanoTime());
        if (failure.isPresent()) {
            return backup.thenCompose(done -> attempt.write(failure));
        }
        return backup.thenCompose(done -> attempt.post(target))
                .thenComposeAsync(posted -> answered(attempt, lease, target, posted), context.serial());
    }

    private CompletableFuture<Outcome> answered(
            PlanAttempt attempt, Lease lease, HttpTarget target, PlanAttempt.Posted posted) {
        Optional<String> failure = posted.response().flatMap(response -> target.failure(attempt.plan(), response));
        if (failure.isEmpty()) {
            retries.succeeded(lease);
            return CompletableFuture.completedFuture(posted.ifTaken());
        }
        HandlerClient.Response response = posted.response().orElseThrow();
        if (response.end() == HandlerClient.End.ABANDONED) {
            throw MemoryBudget.exhausted();
        }
        long nowNanos = System.nanoTime();
        if (response.end() == HandlerClient.End.COMPLETE) {
            retries.refused(lease, nowNanos);
        } else {
            retries.gotNoResponse(lease, failure.get(), attempt.calledNanos(), nowNanos);
        }
        if (response.status() != TOO_LARGE && !retries.areUsedUp(lease, target.retryFor(), nowNanos)) {
            throw new ApiFailure(ErrorShape.SERVICE_UNAVAILABLE, failure.get());
        }
        return attempt.write(failure);
    }

    @Override
    public void tick() {
        if (!running.isDone() && System.nanoTime() - slowNanos > 0) {
            slowNanos = System.nanoTime() + SLOW_NANOS;
            context.health().failed("a batch has waited for its destination for more than a minute");
        }
    }

    @Override
    public void drain() {
        var unused = running.completeOnTimeout(ABORTED, DRAIN_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void abort() {
        running.complete(ABORTED);
    }
}
