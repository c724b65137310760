package io.sluice.node.worker.source;

import io.sluice.api.v1.ShardRecords;
import io.sluice.node.api.stream.ResourceSettings;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.edge.stream.group.RecordRanges;
import io.sluice.node.edge.stream.read.ReadOperations;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PipeContext;
import io.sluice.node.worker.pipe.PlanSink;
import io.sluice.node.worker.pipe.PlanSink.PlannedBatch;
import io.sluice.node.worker.pipe.RunningSteps;
import io.sluice.node.worker.pipe.ShardFollower;
import io.sluice.node.worker.pipe.Source;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The shards that this node owns, as a source of plans. A shard counts its records and drops them, logs the plan of a
 * batch, has it delivered, and checkpoints. Nothing is written before its plan is logged, and the next owner repeats an
 * open plan, so each record is in exactly one batch. Confined to the pipe's executor.
 */
public final class PlanSource implements Source<PlannedBatch> {
    private static final int READS_MAX = 2;

    private final PipeContext context;
    private final Supplier<PlanSink.BatchCounter> counters;
    private final DeliveredRecords delivered;
    private final long flushUntilMillis;

    /** The shards whose batch has ended, in their turn. Only the first one gets a plan. */
    private final Deque<PlanReader> due = new ArrayDeque<>();

    private Runnable changed = () -> {};

    private enum State {
        /** It has polled, and there may be nothing to read. */
        WAITING,
        /** It has polled, and knows of further records. */
        CATCHING_UP,
        /** It has counted all, and polls at the next tick instead of for each put. */
        CAUGHT_UP,
        DUE,
        PLANNING,
        /** Until its checkpoint is stored. */
        DELIVERING,
        /** Its plan has failed, and is tried again after a pause. */
        FAILED
    }

    public PlanSource(PipeContext context, Supplier<PlanSink.BatchCounter> counters) {
        this.context = context;
        this.counters = counters;
        this.flushUntilMillis = ResourceSettings.flushUntilMillis(context.owned());
        this.delivered = new DeliveredRecords(context);
    }

    @Override
    public void start(Runnable given) {
        changed = given;
        context.shards().readWith(PlanReader::new);
        context.shards().limitReads(READS_MAX, ReadOperations.RECORDS_MAX);
    }

    @Override
    public void want(int batches, int itemsMax) {
        PlanReader first = due.peek();
        if (batches > 0 && first != null && first.state == State.DUE && first.plan.isEmpty()) {
            first.logPlan();
        }
    }

    @Override
    public Optional<Batch<PlannedBatch>> next() {
        return due.isEmpty() || due.element().plan.isEmpty() ? Optional.empty() : Optional.of(due.remove());
    }

    @Override
    public void tick() {
        if (context.pipe().ownsSource()) {
            delivered.tick();
        }
    }

    /**
     * Invariants: {@code batch} begins at the shard's checkpoint, and grows only in the first three states. A present
     * {@code plan} is in the log, and stays until its checkpoint is. The reader is in {@code due} exactly while it is
     * {@code DUE} or {@code PLANNING}.
     */
    private final class PlanReader implements ShardFollower.Reader, ExpiryWatch.Reader, Batch<PlannedBatch> {
        private final ShardFollower.Shard shard;
        private final ExpiryWatch expiry;
        private State state = State.WAITING;
        private OpenBatch batch;
        private Optional<BatchPlan> plan;

        /** Whether some objects of the plan may exist. */
        private boolean repeated;

        private boolean survived;

        private long retryNanos;

        PlanReader(ShardFollower.Shard shard) {
            this.shard = shard;
            this.plan = shard.inheritedPlan();
            this.repeated = plan.isPresent();
            this.batch = new OpenBatch(shard.next(), counters);
            this.expiry = new ExpiryWatch(context, shard, this);
        }

        @Override
        public void begin() {
            expiry.records().deliveredBefore(first());
            if (plan.isPresent()) {
                endBatch();
            } else {
                poll(State.WAITING);
            }
        }

        private long first() {
            return plan.map(BatchPlan::first).orElse(batch.first());
        }

        private void poll(State next) {
            state = next;
            shard.poll();
        }

        private boolean isPolling() {
            return state == State.WAITING || state == State.CATCHING_UP;
        }

        /** The records before an unreadable one must be delivered before an operator resets past it. */
        @Override
        public void stalled() {
            if (isPolling() && !batch.isEmpty()) {
                endBatch();
            }
        }

        /** A poll can outlast the batch for which it was made. Its page is then read again for the next. */
        @Override
        public void read(ShardRecords page) {
            if (!isPolling()) {
                shard.rewind(batch.end());
                return;
            }
            if (batch.isEmpty() && page.getRecordsCount() == 0) {
                shard.rewind(batch.end());
                state = State.CAUGHT_UP;
                expiry.checkEnd();
                return;
            }
            int counted = count(page);
            shard.rewind(batch.end());
            if (counted < page.getRecordsCount() || page.getEndOfShard()) {
                endBatch();
            } else if (page.getRecordsBehindLatest() > 0) {
                poll(State.CATCHING_UP);
            } else {
                state = State.CAUGHT_UP;
            }
        }

        private int count(ShardRecords page) {
            if (batch.isEmpty()) {
                expiry.records()
                        .goneBefore(SequenceNumber.of(page.getRecords(0)).number());
            }
            try (RunningSteps.Step unused = context.beginStep(position())) {
                return batch.add(RecordRanges.withoutGap(page.getRecordsList()), context.nowMillis());
            }
        }

        @Override
        public void tick() {
            long nowMillis = context.nowMillis();
            expiry.tick();
            boolean idle = state == State.WAITING || state == State.CAUGHT_UP;
            if ((idle && batch.isDue(nowMillis, flushUntilMillis))
                    || (state == State.FAILED && context.nowNanos() - retryNanos > 0)) {
                endBatch();
            } else if (state == State.CAUGHT_UP) {
                poll(State.WAITING);
            }
        }

        private void endBatch() {
            state = State.DUE;
            due.add(this);
            changed.run();
        }

        /** Otherwise each further owner would count the expired records again. */
        @Override
        public void skipTo(long next) {
            if (isPolling() && batch.isEmpty() && shard.wouldSkip(next)) {
                state = State.DELIVERING;
                var unused = shard.checkpointBefore(next).thenRun(() -> beginBatchAt(next));
            }
        }

        @Override
        public boolean isBusy() {
            return state == State.PLANNING || state == State.DELIVERING;
        }

        void logPlan() {
            state = State.PLANNING;
            BatchPlan next = batch.plan(
                    context.owned().resource().current().version(),
                    UUID.randomUUID().toString());
            shard.logPlan(next, () -> {
                plan = Optional.of(next);
                changed.run();
            });
        }

        @Override
        public long position() {
            return RunningSteps.position(shard.index(), first());
        }

        @Override
        public List<PlannedBatch> takeItems() {
            state = State.DELIVERING;
            shard.setDelivering(true);
            return List.of(new PlannedBatch(
                    shard.index(), shard.lease(), plan.orElseThrow(), repeated, survived, expiry.records()));
        }

        @Override
        public void freeMemory() {}

        @Override
        public CompletableFuture<?> settle(Outcome outcome) {
            long end = plan.orElseThrow().end();
            if (outcome.results().contains(Outcome.Result.POSTPONED)) {
                failed(end, outcome.error());
                return CompletableFuture.allOf();
            }
            shard.retries().unblock();
            return shard.checkpointBefore(end).thenRun(() -> beginBatchAt(end));
        }

        private void failed(long end, String error) {
            state = State.FAILED;
            repeated = true;
            survived = true;
            shard.retries().failed(end);
            retryNanos = context.nowNanos()
                    + TimeUnit.MILLISECONDS.toNanos(shard.retries().pauseMillis());
            if (!error.isEmpty()) {
                shard.retries().block(error, context.nowNanos());
            }
            shard.setDelivering(false);
        }

        /** A shard that is no longer held may lack the checkpoint, so its records must stay. */
        private void beginBatchAt(long next) {
            if (shard.isHeld()) {
                delivered.checkpointed(shard.index(), next);
                plan = Optional.empty();
                repeated = false;
                survived = false;
                batch = new OpenBatch(next, counters);
                shard.rewind(next);
                shard.setDelivering(false);
                begin();
            }
        }

        @Override
        public void forget() {
            delivered.forget(shard.index());
            due.remove(this);
        }
    }
}
