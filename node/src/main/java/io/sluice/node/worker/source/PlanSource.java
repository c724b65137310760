package io.sluice.node.worker.source;

import io.sluice.api.v1.ConsumeStreamResponse;
import io.sluice.api.v1.Lease;
import io.sluice.api.v1.ShardCheckpoint;
import io.sluice.api.v1.ShardRecord;
import io.sluice.api.v1.ShardRecords;
import io.sluice.node.edge.stream.group.GroupSession;
import io.sluice.node.edge.stream.group.RecordRanges;
import io.sluice.node.edge.stream.read.ReadOperations;
import io.sluice.node.edge.stream.shard.SequenceNumber;
import io.sluice.node.edge.stream.shard.ShardIds;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.model.stream.ShardPosition;
import io.sluice.node.worker.pipe.ExpiredRecords;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PipeHealth;
import io.sluice.node.worker.pipe.PipeShare;
import io.sluice.node.worker.pipe.PlanSink;
import io.sluice.node.worker.pipe.PlanSink.PlannedBatch;
import io.sluice.node.worker.pipe.ResourceSinks;
import io.sluice.node.worker.pipe.ShardRetries;
import io.sluice.node.worker.pipe.Source;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
public final class PlanSource implements Source<PlannedBatch>, PipeShare {
    private static final int READS_MAX = 2;
    private static final long RETENTION_MILLIS_MIN = TimeUnit.DAYS.toMillis(1);
    private static final long EXPIRY_CHECK_MILLIS = 10_000;

    private final ResourceSinks.Context context;
    private final GroupSession session;
    private final Supplier<PlanSink.BatchCounter> counters;
    private final DeliveredRecords delivered;
    private final RecordRanges ranges;
    private final Map<Lease, Shard> shards = new HashMap<>();

    /** The shards whose batch has ended, in their turn. Only the first one gets a plan. */
    private final Deque<Shard> due = new ArrayDeque<>();

    private Runnable changed = () -> {};

    private enum Step {
        /** It has polled, and there may be nothing to read. */
        WAITING,
        /** It has polled, and knows of further records. */
        CATCHING_UP,
        /** It has counted all, and polls at the next tick instead of for each put. */
        CAUGHT_UP,
        DUE,
        PLANNING,
        DELIVERING,
        /** Its plan has failed, and is tried again after a pause. */
        FAILED,
        CHECKPOINTING
    }

    public PlanSource(ResourceSinks.Context context, GroupSession session, Supplier<PlanSink.BatchCounter> counters) {
        this.context = context;
        this.session = session;
        this.counters = counters;
        this.ranges = new RecordRanges(context.services(), context.stream());
        this.delivered = new DeliveredRecords(context.services(), context.stream());
    }

    @Override
    public void start(Runnable given) {
        changed = given;
    }

    @Override
    public void want(int batches) {
        Shard first = due.peek();
        if (batches > 0 && first != null && first.step == Step.DUE && first.plan.isEmpty()) {
            first.logPlan();
        }
    }

    @Override
    public Optional<Batch<PlannedBatch>> next() {
        return due.isEmpty() || due.element().plan.isEmpty() ? Optional.empty() : Optional.of(due.remove());
    }

    @Override
    public void tick() {
        shards.values().forEach(Shard::tick);
        context.health()
                .setBlocked(shards.values().stream()
                        .flatMap(shard -> shard.retries.blocked().stream())
                        .min(Comparator.comparingLong(PipeHealth.Blocked::sinceNanos)));
        if (context.owned().pipe().ownsSource()) {
            delivered.tick();
        }
    }

    @Override
    public CompletableFuture<?> close() {
        context.health().setBlocked(Optional.empty());
        return CompletableFuture.allOf();
    }

    @Override
    public boolean mayDeliver() {
        return true;
    }

    @Override
    public int readsMax() {
        return READS_MAX;
    }

    @Override
    public int recordsMax() {
        return ReadOperations.RECORDS_MAX;
    }

    @Override
    public void ended() {
        List.copyOf(shards.values()).forEach(Shard::forget);
    }

    @Override
    public void accept(ConsumeStreamResponse response) {
        switch (response.getStepCase()) {
            case ASSIGNED ->
                shards.computeIfAbsent(response.getAssigned(), Shard::new).begin();
            case RECORDS ->
                find(response.getRecords().getLease()).ifPresent(shard -> shard.count(response.getRecords()));
            case REVOKING -> find(response.getRevoking()).ifPresent(Shard::revoke);
            case LOST -> find(response.getLost()).ifPresent(Shard::forget);
            case CHECKPOINTED ->
                find(response.getCheckpointed().getCheckpoint().getLease())
                        .ifPresent(response.getCheckpointed().getFenced() ? Shard::forget : Shard::checkpointed);
            case STALLED -> {
                context.health().failed(response.getStalled().getReason());
                find(response.getStalled().getLease()).ifPresent(Shard::stalled);
            }
            case HEARTBEAT, STEP_NOT_SET -> {}
        }
    }

    private Optional<Shard> find(Lease lease) {
        return Optional.ofNullable(shards.get(lease));
    }

    private final class Shard implements Batch<PlannedBatch> {
        private final Lease lease;
        private final int index;
        private final ShardRetries retries = new ShardRetries();
        private final ExpiredRecords expired;
        private Step step = Step.WAITING;
        private PlanSink.BatchCounter counter = counters.get();
        private Optional<BatchPlan> plan = Optional.empty();
        private CompletableFuture<Void> settled = CompletableFuture.allOf();

        /** The batch has the records from {@code first} to before {@code end}. Both are 0 before the oldest record. */
        private long first;

        private long end;
        private long oldestMillis;

        /** How far the oldest record's log time was ahead of the clock, as it is after clocks were set back. */
        private long aheadMillis;

        private long expiryCheckedMillis;
        private long retryNanos;
        private boolean repeated;
        private boolean revoked;

        Shard(Lease lease) {
            this.lease = lease;
            this.index = ShardIds.parse(lease.getShardId()).orElseThrow();
            this.expired = new ExpiredRecords(
                    context.health()::expired,
                    () -> ranges.wasComplete(index, context.owned().resource().createdMillis()));
        }

        void begin() {
            plan = session.inheritedPlan(lease);
            if (plan.isPresent()) {
                repeated = true;
                first = plan.get().first();
                end = plan.get().end();
                oldestMillis = plan.get().oldestMillis();
                expired.deliveredBefore(first);
                endBatch();
            } else {
                end = session.next(lease);
                beginBatch();
            }
        }

        private void beginBatch() {
            expired.deliveredBefore(end);
            first = end;
            plan = Optional.empty();
            repeated = false;
            counter = counters.get();
            poll(Step.WAITING);
        }

        private void poll(Step next) {
            step = next;
            session.poll(lease);
        }

        private boolean isPolling() {
            return step == Step.WAITING || step == Step.CATCHING_UP;
        }

        /** The next record is unreadable. Those before it must be delivered before an operator resets past it. */
        void stalled() {
            if (isPolling() && first < end) {
                endBatch();
            }
        }

        /** A poll can outlast the batch for which it was made. Its page is then read again for the next. */
        void count(ShardRecords page) {
            if (!isPolling()) {
                session.rewind(lease, end);
                return;
            }
            if (first == end && page.getRecordsCount() == 0) {
                endShard();
                return;
            }
            int counted = add(RecordRanges.withoutGap(page.getRecordsList()));
            session.rewind(lease, end);
            if (counted < page.getRecordsCount() || page.getEndOfShard()) {
                endBatch();
            } else if (page.getRecordsBehindLatest() > 0) {
                poll(Step.CATCHING_UP);
            } else {
                step = Step.CAUGHT_UP;
            }
        }

        /** Returns how many of these consecutive records belong to the batch. */
        private int add(List<ShardRecord> records) {
            if (records.isEmpty()) {
                return 0;
            }
            long number = RecordRanges.number(records.get(0));
            if (first == end) {
                expired.goneBefore(number);
                first = number;
                end = number;
                oldestMillis = records.get(0).getApproximateArrivalTimestamp();
                aheadMillis = Math.max(
                        0,
                        oldestMillis - context.services().parts().clockMillis().getAsLong());
            }
            int counted = number == end
                    ? (int) records.stream().takeWhile(counter::add).count()
                    : 0;
            end += counted;
            return counted;
        }

        void tick() {
            long nowMillis = context.services().parts().clockMillis().getAsLong();
            if (first < end
                    && nowMillis - oldestMillis > RETENTION_MILLIS_MIN
                    && nowMillis - expiryCheckedMillis > EXPIRY_CHECK_MILLIS) {
                expiryCheckedMillis = nowMillis;
                countExpired();
            }
            boolean idle = step == Step.WAITING || step == Step.CAUGHT_UP;
            if ((idle && first < end && nowMillis + aheadMillis >= counter.dueMillis())
                    || (step == Step.FAILED && System.nanoTime() - retryNanos > 0)) {
                endBatch();
            } else if (step == Step.CAUGHT_UP) {
                poll(Step.WAITING);
            }
        }

        private void endBatch() {
            step = Step.DUE;
            due.add(this);
            changed.run();
        }

        /** During an outage, so that the alert comes then, and before a closed shard is forgotten. */
        private void countExpired() {
            var unused =
                    ranges.lag(new ShardPosition(index, first)).thenAccept(left -> expired.goneBefore(left.first()));
        }

        private void endShard() {
            countExpired();
            forget();
            session.checkpoint(
                    ShardCheckpoint.newBuilder()
                            .setLease(lease)
                            .setEndOfShard(true)
                            .build(),
                    CompletableFuture::allOf);
        }

        /** A refusal means that the shard or this worker is about to be replaced. */
        void logPlan() {
            step = Step.PLANNING;
            BatchPlan next = new BatchPlan(
                    first,
                    end,
                    counter.bytes(),
                    oldestMillis,
                    context.owned().resource().current().version(),
                    UUID.randomUUID().toString());
            session.plan(lease, next, accepted -> {
                if (accepted) {
                    plan = Optional.of(next);
                } else {
                    forget();
                }
                changed.run();
            });
        }

        @Override
        public List<PlannedBatch> takeItems() {
            step = Step.DELIVERING;
            return List.of(new PlannedBatch(index, lease, plan.orElseThrow(), repeated, expired));
        }

        @Override
        public void freeMemory() {}

        @Override
        public CompletableFuture<?> settle(Outcome outcome) {
            if (!shards.containsKey(lease)) {
                return settled;
            }
            if (outcome.results().contains(Outcome.Result.POSTPONED)) {
                failed(outcome.error());
            } else {
                checkpoint();
            }
            return settled;
        }

        private void failed(String error) {
            step = Step.FAILED;
            repeated = true;
            retries.failed(end, end);
            retryNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(retries.pauseMillis());
            if (!error.isEmpty()) {
                retries.block(error, false);
            }
            if (revoked) {
                revoke();
            }
        }

        private void checkpoint() {
            step = Step.CHECKPOINTING;
            retries.unblock();
            settled = new CompletableFuture<>();
            session.rewind(lease, end); // the session has not sent the records of an inherited plan
            String last = new SequenceNumber(context.stream().id(), index, end - 1).text();
            session.checkpoint(
                    ShardCheckpoint.newBuilder()
                            .setLease(lease)
                            .setSequenceNumber(last)
                            .build(),
                    CompletableFuture::allOf);
        }

        void checkpointed() {
            delivered.checkpointed(index, end);
            settled.complete(null);
            beginBatch();
            if (revoked) {
                revoke();
            }
        }

        /** A running delivery may end first, so that an HTTP endpoint does not get its batch twice. */
        void revoke() {
            revoked = true;
            if (step != Step.DELIVERING && step != Step.CHECKPOINTING) {
                forget();
                session.release(lease);
            }
        }

        void forget() {
            shards.remove(lease);
            delivered.forget(index);
            due.remove(this);
            settled.complete(null);
        }
    }
}
