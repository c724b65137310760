package io.sluice.node.worker.firehose;

import io.sluice.api.v1.Lease;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.edge.call.ApiFailure;
import io.sluice.node.edge.call.ErrorShape;
import io.sluice.node.model.stream.PipeResource;
import io.sluice.node.worker.outbound.HttpCalls;
import io.sluice.node.worker.outbound.HttpResult;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PipeContext;
import io.sluice.node.worker.pipe.PlanSink;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Delivers the plans of one pipe on this node, one at a time. Confined to the pipe's executor. */
public final class DeliverySink implements PlanSink {
    /** Any node can repeat a plan, so a change or a stop does not wait long for one. */
    private static final long DRAIN_SECONDS = 3;

    /** A store that hangs fails no call, but must raise the alert too. */
    private static final long SLOW_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final int TOO_LARGE = 413;
    private static final Outcome ABORTED = Outcome.postponed(1, "", 0);

    private final DeliveryServices shared;
    private final PipeContext context;
    private final HttpCalls calls;
    private final Map<Long, Destination> versions = new HashMap<>();
    private final Destination current;
    private final EndpointRetries retries = new EndpointRetries();
    private CompletableFuture<Outcome> running = CompletableFuture.completedFuture(ABORTED);
    private long slowNanos;
    private OptionalLong abortNanos = OptionalLong.empty();

    public DeliverySink(PipeContext context, DeliveryServices shared, HttpCalls calls) {
        this.calls = calls;
        this.shared = shared;
        this.context = context;
        PipeResource resource = context.owned().resource();
        resource.versions()
                .forEach(
                        one -> versions.put(one.version(), shared.destinations().compile(context.owned(), one)));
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
        slowNanos = context.nowNanos() + SLOW_NANOS;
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
        Optional<String> failure = retries.reasonToSkipCall(lease, target.retryFor(), context.nowNanos());
        if (failure.isPresent()) {
            return backup.thenCompose(done -> attempt.write(failure));
        }
        return backup.thenCompose(done -> attempt.post(target, calls))
                .thenComposeAsync(posted -> answered(attempt, lease, target, posted), context.serial());
    }

    private CompletableFuture<Outcome> answered(
            PlanAttempt attempt, Lease lease, HttpTarget target, PlanAttempt.Posted posted) {
        Optional<String> failure = posted.response().flatMap(response -> target.failure(attempt.plan(), response));
        if (failure.isEmpty()) {
            retries.succeeded(lease);
            return CompletableFuture.completedFuture(posted.ifTaken());
        }
        HttpResult response = posted.response().orElseThrow();
        if (response.end() == HttpResult.End.ABANDONED) {
            throw MemoryBudget.exhausted();
        }
        long nowNanos = context.nowNanos();
        if (response.end() == HttpResult.End.COMPLETE) {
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
        if (abortNanos.isPresent() && context.nowNanos() - abortNanos.getAsLong() > 0) {
            abort();
        }
        if (!running.isDone() && context.nowNanos() - slowNanos > 0) {
            slowNanos = context.nowNanos() + SLOW_NANOS;
            context.health().failed("a batch has waited for its destination for more than a minute");
        }
    }

    @Override
    public void drain() {
        if (abortNanos.isEmpty()) {
            abortNanos = OptionalLong.of(context.nowNanos() + TimeUnit.SECONDS.toNanos(DRAIN_SECONDS));
        }
    }

    @Override
    public void abort() {
        running.complete(ABORTED);
    }
}
