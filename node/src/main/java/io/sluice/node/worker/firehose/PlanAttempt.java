package io.sluice.node.worker.firehose;

import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.edge.stream.group.RecordRanges;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.worker.firehose.bucket.Bucket;
import io.sluice.node.worker.firehose.format.UserRecord;
import io.sluice.node.worker.outbound.HttpCalls;
import io.sluice.node.worker.outbound.HttpClient;
import io.sluice.node.worker.outbound.HttpResult;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PipeContext;
import io.sluice.node.worker.pipe.PlanSink;
import io.sluice.node.worker.pipe.RunningSteps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One attempt at a plan. Each step reads the records anew in its store's turn. */
final class PlanAttempt {
    private static final Logger LOG = LoggerFactory.getLogger(PlanAttempt.class);

    private final DeliveryServices shared;
    private final PipeContext context;
    private final Destination destination;
    private final PlanSink.PlannedBatch batch;
    private final CompletableFuture<?> ended;
    private final AtomicBoolean warned = new AtomicBoolean();
    private volatile long expired;
    private volatile long calledNanos;

    private interface Computation<T> {
        T run() throws IOException;
    }

    /** The call of an endpoint; none if all records had expired. */
    record Posted(Outcome ifTaken, Optional<CompletableFuture<HttpResult>> call) {
        private CompletableFuture<Posted> answered() {
            return Futures.each(call.stream().toList(), running -> running).thenApply(done -> this);
        }

        Optional<HttpResult> response() {
            return call.map(CompletableFuture::join);
        }
    }

    /** Once {@code ended} is done, no further object is written. */
    PlanAttempt(
            DeliveryServices shared,
            PipeContext context,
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
        String store = shared.storeOf(destination);
        return withRecords(store, (objects, memory) -> {
            failure.ifPresent(objects::rejectAll);
            return new Writing(store, objects, memory).run();
        });
    }

    CompletableFuture<Posted> post(HttpTarget target, HttpCalls calls) {
        return withRecords(
                        DeliveryBudget.ENDPOINTS,
                        (objects, memory) -> CompletableFuture.completedFuture(postNow(objects, target, calls)))
                .thenCompose(Posted::answered);
    }

    /** A repeated plan first reads one record, so that a source that is down does not use up the store's turns. */
    private <T> CompletableFuture<T> withRecords(
            String store, BiFunction<BatchObjects, MemoryBudget.Reservation, CompletableFuture<T>> work) {
        DeliveryBudget budget = shared.budget();
        return read(plan().first() + (batch.repeated() ? 1 : 0))
                .thenCompose(readable -> budget.runBatch(
                        store,
                        plan(),
                        ended,
                        memory -> read(plan().end())
                                .thenComposeAsync(pages -> work.apply(sort(pages), memory), budget.threads())));
    }

    /** Encodes the objects one at a time, and puts them side by side. After a failure it begins no further one. */
    private final class Writing {
        private final String store;
        private final BatchObjects objects;
        private final MemoryBudget.Reservation memory;
        private long encodedBytes;
        private volatile boolean failed;

        /** Stays set if an encoding fails. That has lost records, so the objects of errors could be incomplete. */
        private boolean encoding;

        Writing(String store, BatchObjects objects, MemoryBudget.Reservation memory) {
            this.store = store;
            this.objects = objects;
            this.memory = memory;
        }

        /** Completes when all its puts have ended. */
        CompletableFuture<Outcome> run() {
            List<Integer> writers = IntStream.range(0, Math.min(DeliveryBudget.PUTS_MAX, objects.count()))
                    .boxed()
                    .toList();
            return Futures.each(writers, writer -> putRest()).thenApply(done -> objects.outcome());
        }

        /** Each object waits for a turn of its own, so the objects of other batches come in between. */
        private CompletableFuture<Void> putRest() {
            return shared.budget()
                    .runPut(store, this::putNext)
                    .thenCompose(more -> more ? putRest() : CompletableFuture.allOf());
        }

        private boolean putNext() {
            try {
                Optional<BatchObjects.Encoded> next = encodeNext();
                next.ifPresent(PlanAttempt.this::put);
                return next.isPresent();
            } catch (RuntimeException e) {
                failed = true;
                throw e;
            }
        }

        private synchronized Optional<BatchObjects.Encoded> encodeNext() {
            if (failed || encoding) {
                return Optional.empty();
            }
            encoding = true;
            Optional<BatchObjects.Encoded> next =
                    compute(() -> objects.next(bytes -> shared.budget().growFor(bytes, memory)));
            encoding = false;
            encodedBytes += next.map(object -> object.content().size()).orElse(0);
            if (objects.count() == 0) {
                memory.shrinkTo(encodedBytes);
            }
            return next;
        }
    }

    /** An object that exists stays: it may have records that have expired since. */
    private void put(BatchObjects.Encoded object) {
        requireRunning();
        Bucket bucket =
                shared.destinations().buckets().require(context.owned().id().account(), object.bucket());
        try {
            if (!((batch.repeated() || expired > 0) && bucket.has(object.key()))) {
                bucket.put(object.key(), object.content().array());
            }
        } catch (IOException | RuntimeException e) {
            // Where a bucket is, is not for its tenants to know.
            if (!warned.getAndSet(true)) {
                LOG.warn("cannot write to a bucket, will retry bucket={} reason={}", object.bucket(), e.toString());
            }
            throw new ApiFailure(
                    ErrorShape.SERVICE_UNAVAILABLE,
                    "cannot write to the bucket " + object.bucket() + "; the node's log has the cause");
        }
    }

    /** Returns when the call has begun. It keeps no record, and its request only until that is written. */
    private Posted postNow(BatchObjects objects, HttpTarget target, HttpCalls calls) {
        List<UserRecord> records = objects.takeRecords();
        Outcome ifTaken = objects.outcome();
        if (records.isEmpty()) {
            return new Posted(ifTaken, Optional.empty());
        }
        byte[] body = compute(() -> target.body(plan(), records, context.nowMillis()));
        requireRunning();
        calledNanos = context.nowNanos();
        HttpClient.Call call = calls.post(target.url(), target.headersOf(plan()), body, HttpTarget.TIMEOUT)
                .orElseThrow(MemoryBudget::exhausted);
        MemoryBudget.Reservation request = shared.budget().countRequest(calls.account(), body.length);
        var unusedWritten = call.written().thenRun(request::close);
        var unused = ended.whenComplete((outcome, thrown) -> call.abort());
        return new Posted(ifTaken, Optional.of(call.result()));
    }

    private CompletableFuture<List<List<ShardRecord>>> read(long end) {
        requireRunning();
        List<List<ShardRecord>> pages = new ArrayList<>();
        return new RecordRanges(context.services(), context.source())
                .read(batch.shard(), plan().first(), end, pages::add)
                .thenApply(done -> pages);
    }

    /** Empties the list, so that each record is held once. */
    private BatchObjects sort(List<List<ShardRecord>> pages) {
        return compute(() -> {
            BatchObjects objects = new BatchObjects(destination, plan(), context.nowMillis());
            pages.forEach(objects::add);
            pages.clear();
            expired = objects.expired();
            return objects;
        });
    }

    /** While a store is down a plan is encoded again and again, and an ordinary kill would often find it running. */
    private <T> T compute(Computation<T> work) {
        try (RunningSteps.Step unused =
                batch.survived() ? () -> {} : context.beginStep(RunningSteps.position(batch.shard(), plan().first()))) {
            return work.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void requireRunning() {
        if (ended.isDone()) {
            throw new CancellationException();
        }
    }
}
