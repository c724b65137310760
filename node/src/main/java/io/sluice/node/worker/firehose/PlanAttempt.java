package io.sluice.node.worker.firehose;

import io.sluice.api.v1.ShardRecord;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.edge.call.ApiFailure;
import io.sluice.node.edge.call.ErrorShape;
import io.sluice.node.edge.stream.group.RecordRanges;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.worker.firehose.bucket.Bucket;
import io.sluice.node.worker.firehose.format.UserRecord;
import io.sluice.node.worker.outbound.HandlerClient;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PlanSink;
import io.sluice.node.worker.pipe.ResourceSinks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One attempt at a plan. Each step reads the records anew on a thread of {@link DeliveryThreads}. */
final class PlanAttempt {
    private static final Logger LOG = LoggerFactory.getLogger(PlanAttempt.class);

    private final DeliveryServices shared;
    private final ResourceSinks.Context context;
    private final Destination destination;
    private final PlanSink.PlannedBatch batch;
    private final CompletableFuture<?> ended;
    private volatile long expired;
    private volatile long calledNanos;

    /** The call of an endpoint; none if all records had expired. */
    record Posted(Outcome ifTaken, Optional<CompletableFuture<HandlerClient.Response>> call) {
        private CompletableFuture<Posted> answered() {
            return Futures.each(call.stream().toList(), running -> running).thenApply(done -> this);
        }

        Optional<HandlerClient.Response> response() {
            return call.map(CompletableFuture::join);
        }
    }

    /** Once {@code ended} is done, no further object is written. */
    PlanAttempt(
            DeliveryServices shared,
            ResourceSinks.Context context,
            Destination destination,
            PlanSink.PlannedBatch batch,
            CompletableFuture<?> ended) {
        this.shared = shared;
        this.context = context;
        this.destination = destination;
        this.batch = batch;
        this.ended = ended;
    }

    BatchPlan plan() {
        return batch.plan();
    }

    long calledNanos() {
        return calledNanos;
    }

    long expired() {
        return expired;
    }

    /** Writes the objects; with a failure of the endpoint, all records go under the error prefix. */
    CompletableFuture<Outcome> write(Optional<String> failure) {
        return shared.threads()
                .submit(shared.buckets().storeOf(destination.objects().bucket()), ended, () -> writeNow(failure));
    }

    CompletableFuture<Posted> post(HttpTarget target) {
        return shared.threads()
                .submit("(endpoints)", ended, () -> postNow(target))
                .thenCompose(Posted::answered);
    }

    private Outcome writeNow(Optional<String> failure) throws IOException {
        try (MemoryBudget.Reservation memory = shared.reserve(plan())) {
            BatchObjects objects = read();
            failure.ifPresent(objects::rejectAll);
            for (var next = objects.next(); next.isPresent(); next = objects.next()) {
                if (!objects.holdsRecords()) {
                    memory.shrinkTo(next.get().content().size());
                }
                put(next.get());
            }
            return objects.outcome();
        }
    }

    /** An object that exists stays: it may have records that have expired since. */
    private void put(BatchObjects.Encoded object) {
        requireRunning();
        Bucket bucket = shared.buckets().require(context.owned().id().account(), object.bucket());
        try {
            if (!((batch.repeated() || expired > 0) && bucket.has(object.key()))) {
                bucket.put(object.key(), object.content().array());
            }
        } catch (IOException | RuntimeException e) {
            // Where a bucket is, is not for its tenants to know.
            LOG.warn("cannot write to a bucket, will retry bucket={} reason={}", object.bucket(), e.toString());
            throw new ApiFailure(
                    ErrorShape.SERVICE_UNAVAILABLE,
                    "cannot write to the bucket " + object.bucket() + "; the node's log has the cause");
        }
    }

    /** Returns when the call has begun. It keeps no record, and its request only until that is written. */
    private Posted postNow(HttpTarget target) throws IOException {
        try (MemoryBudget.Reservation memory = shared.reserve(plan())) {
            BatchObjects objects = read();
            List<UserRecord> records = objects.takeRecords();
            Outcome ifTaken = objects.outcome();
            if (records.isEmpty()) {
                return new Posted(ifTaken, Optional.empty());
            }
            byte[] body = target.body(
                    plan(), records, context.services().parts().clockMillis().getAsLong());
            return new Posted(ifTaken, Optional.of(call(target, body)));
        }
    }

    private CompletableFuture<HandlerClient.Response> call(HttpTarget target, byte[] body) {
        requireRunning();
        calledNanos = System.nanoTime();
        String account = context.owned().id().account();
        HandlerClient.Call call = shared.calls()
                .post(account, target.url(), target.headersOf(plan()), body, HttpTarget.TIMEOUT)
                .orElseThrow(MemoryBudget::exhausted);
        MemoryBudget.Reservation request = shared.memory().open(account);
        request.countAnyway(body.length);
        var unusedWritten = call.written().thenRun(request::close);
        var unused = ended.whenComplete((outcome, thrown) -> call.abort());
        return call.response();
    }

    private BatchObjects read() {
        requireRunning();
        List<List<ShardRecord>> pages = new ArrayList<>();
        new RecordRanges(context.services(), context.stream())
                .read(batch.shard(), plan().first(), plan().end(), pages::add)
                .join();
        BatchObjects objects = new BatchObjects(destination, plan());
        pages.forEach(objects::add);
        pages.clear();
        expired = objects.expired();
        return objects;
    }

    private void requireRunning() {
        if (ended.isDone()) {
            throw new CancellationException();
        }
    }
}
