package io.sluice.node.worker.firehose;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import io.sluice.api.v1.Lease;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.worker.firehose.format.RecordRules;
import io.sluice.node.worker.outbound.HttpCalls;
import io.sluice.node.worker.outbound.HttpResult;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PipeContext;
import io.sluice.node.worker.pipe.PlanSink;
import java.util.ArrayList;
import java.util.List;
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
    private final Table<Long, RecordRules, Destination> compiled = HashBasedTable.create();
    private final Destination current;
    private final List<Runnable> storesInUse = new ArrayList<>();
    private final EndpointRetries retries = new EndpointRetries();
    private CompletableFuture<Outcome> running = CompletableFuture.completedFuture(ABORTED);
    private long slowNanos;
    private OptionalLong abortNanos = OptionalLong.empty();

    public DeliverySink(PipeContext context, DeliveryServices shared, HttpCalls calls) {
        this.calls = calls;
        this.shared = shared;
        this.context = context;
        this.current = currentDestination(newestRules());
        storesInUse.add(shared.budget().use(shared.storeOf(current)));
        current.endpoint().ifPresent(any -> storesInUse.add(shared.budget().use(DeliveryBudget.ENDPOINTS)));
    }

    /** Any node must be able to finish a plan. */
    private RecordRules newestRules() {
        return RecordRules.of(context.services().routing().catalogFormat());
    }

    private Destination currentDestination(RecordRules rules) {
        return destination(context.owned().resource().current().version(), rules)
                .orElseThrow();
    }

    private Optional<Destination> destination(long version, RecordRules rules) {
        return context.owned().resource().versions().stream()
                .filter(one -> one.version() == version)
                .findFirst()
                .map(settings -> compiled.row(version)
                        .computeIfAbsent(
                                rules, any -> shared.destinations().compile(context.owned(), settings, rules)));
    }

    @Override
    public BatchCounter newBatch() {
        RecordRules rules = newestRules();
        DeliveryBudget budget = shared.budget();
        return new BatchLimits(
                currentDestination(rules),
                rules,
                current.endpoint().isPresent() ? budget::endpointBatchBytesMax : budget::storeBatchBytesMax);
    }

    @Override
    public int room() {
        return running.isDone() ? 1 : 0;
    }

    @Override
    public CompletableFuture<Outcome> deliver(List<PlannedBatch> plans, Runnable sent) {
        PlannedBatch batch = plans.get(0);
        Destination planned = destination(
                        batch.plan().version(), RecordRules.of(batch.plan().format()))
                .orElse(null);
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
            storesInUse.forEach(Runnable::run);
            abortNanos = OptionalLong.of(context.nowNanos() + TimeUnit.SECONDS.toNanos(DRAIN_SECONDS));
        }
    }

    @Override
    public void abort() {
        running.complete(ABORTED);
    }
}
