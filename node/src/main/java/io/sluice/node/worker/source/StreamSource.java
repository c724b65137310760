package io.sluice.node.worker.source;

import io.sluice.api.v1.ShardRecord;
import io.sluice.api.v1.ShardRecords;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.edge.creator.WorkPermissions;
import io.sluice.node.edge.stream.group.DeadLetterSender;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.edge.stream.group.RecordRanges;
import io.sluice.node.raft.propose.Batch;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PipeContext;
import io.sluice.node.worker.pipe.RunningSteps;
import io.sluice.node.worker.pipe.ShardFollower;
import io.sluice.node.worker.pipe.ShardRetries;
import io.sluice.node.worker.pipe.Source;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The shards that this node owns, as the source of a pipe. A batch is a page of one shard. Invariant: a shard has at
 * most one page, and the next is read only when its checkpoint is stored. So records keep their order, and a new owner
 * repeats one page at most. Confined to the pipe's executor.
 */
public final class StreamSource implements Source<ShardRecord> {
    /** How often a page that waits for its window to end is read again. */
    private static final long REFILL_MILLIS = 1_000;

    /** No other record of a shard can use the time for which one is postponed. */
    private static final long HOLD_MILLIS_MAX = 10_000;

    /** The page, the request, and its encoding. */
    private static final int COPIES = 3;

    private final PipeContext context;
    private final Settings settings;
    private final Deque<Page> ready = new ArrayDeque<>();
    private Runnable changed = () -> {};
    private int pageSize;

    /**
     * How a stream is read.
     *
     * @param filter records that it refuses count as delivered
     * @param attemptsMax after so many failures a record goes to the dead-letter queue; 0 for never
     */
    public record Settings(
            int batchSize, Duration window, Predicate<ShardRecord> filter, int attemptsMax, String deadLetterQueue) {
        /** For a sink that filters by itself, and never fails a record. */
        public static Settings plain(int batchSize) {
            return new Settings(batchSize, Duration.ZERO, any -> true, 0, "");
        }
    }

    public StreamSource(PipeContext context, Settings settings) {
        this.context = context;
        this.settings = settings;
    }

    @Override
    public void start(Runnable given) {
        changed = given;
        context.shards().readWith(PageReader::new);
    }

    @Override
    public void want(int batches, int itemsMax) {
        while (ready.size() > batches) {
            Page page = ready.removeLast();
            var unused = page.settle(Outcome.returned(page.items.size(), ""));
        }
        pageSize = Math.min(settings.batchSize(), itemsMax);
        context.shards().limitReads(batches - ready.size(), pageSize);
    }

    @Override
    public Optional<Batch<ShardRecord>> next() {
        return Optional.ofNullable(ready.poll());
    }

    private final class PageReader implements ShardFollower.Reader, ExpiryWatch.Reader {
        private final ShardFollower.Shard shard;
        private final ExpiryWatch expiry;

        /** Number of the record that the next page should begin with; 0 if unknown. */
        private long expected;

        /** When the next page began to wait for more records; the greatest value while none waits. */
        private long fillingSinceMillis = Long.MAX_VALUE;

        private OptionalLong pausedUntilNanos = OptionalLong.empty();

        /** From the arrival of a page until it is settled. */
        private boolean hasPage;

        PageReader(ShardFollower.Shard shard) {
            this.shard = shard;
            this.expiry = new ExpiryWatch(context, shard, this);
        }

        @Override
        public void begin() {
            pollAfter(0);
        }

        /** Otherwise each further owner would count the expired records again. */
        @Override
        public void skipTo(long next) {
            if (pausedUntilNanos.isEmpty() && shard.next() == expected && shard.wouldSkip(next)) {
                expected = next;
                var unused = shard.checkpointBefore(next);
            }
        }

        @Override
        public boolean isBusy() {
            return hasPage;
        }

        void pollAfter(long millis) {
            hasPage = false;
            expiry.records().deliveredBefore(shard.next());
            pausedUntilNanos = OptionalLong.of(context.nowNanos() + TimeUnit.MILLISECONDS.toNanos(millis));
            tick();
        }

        @Override
        public void tick() {
            expiry.tick();
            if (pausedUntilNanos.isPresent() && context.nowNanos() - pausedUntilNanos.getAsLong() >= 0) {
                pausedUntilNanos = OptionalLong.empty();
                expected = shard.next();
                shard.poll();
            }
        }

        @Override
        public void read(ShardRecords page) {
            if (page.getRecordsCount() == 0) {
                shard.rewind(expected);
                pollAfter(REFILL_MILLIS);
                expiry.checkEnd();
                return;
            }
            ShardRecords sent = untilGap(page);
            long first = RecordRanges.number(sent.getRecords(0));
            expiry.records().goneBefore(first);
            long waitMillis = millisToFill(sent);
            if (waitMillis > 0) {
                shard.rewind(first);
                pollAfter(Math.min(waitMillis, REFILL_MILLIS));
                return;
            }
            fillingSinceMillis = Long.MAX_VALUE;
            try (RunningSteps.Step unused = context.beginStep(RunningSteps.position(shard.index(), first))) {
                offer(new Page(this, sent));
            }
        }

        /** The rest is read again, so that the records of a gap are counted. */
        private ShardRecords untilGap(ShardRecords page) {
            List<ShardRecord> run = RecordRanges.withoutGap(page.getRecordsList());
            if (run.size() == page.getRecordsCount()) {
                return page;
            }
            shard.rewind(RecordRanges.number(run.get(run.size() - 1)) + 1);
            return page.toBuilder()
                    .clearRecords()
                    .addAllRecords(run)
                    .setEndOfShard(false)
                    .build();
        }

        private void offer(Page page) {
            hasPage = true;
            if (page.items.isEmpty()) {
                var unused = page.settle(Outcome.delivered(0));
            } else {
                ready.add(page);
                changed.run();
            }
        }

        /** How long a page may still wait for more records. */
        private long millisToFill(ShardRecords page) {
            if (settings.window().isZero()
                    || page.getEndOfShard()
                    || page.getRecordsBehindLatest() > 0
                    || page.getRecordsCount() >= pageSize) {
                return 0;
            }
            long nowMillis = context.nowMillis();
            fillingSinceMillis = Math.min(fillingSinceMillis, nowMillis);
            // The arrival is a log time, which is ahead of the clock after clocks were set back.
            return Math.min(page.getRecords(0).getApproximateArrivalTimestamp(), fillingSinceMillis)
                    + settings.window().toMillis()
                    - nowMillis;
        }

        @Override
        public void forget() {
            ready.stream().filter(page -> page.shard.equals(shard)).findFirst().ifPresent(page -> {
                ready.remove(page);
                page.freeMemory();
            });
        }
    }

    private final class Page implements Batch<ShardRecord> {
        private final PageReader reader;
        private final ShardFollower.Shard shard;

        /** All records of the page, and those that pass the filter. */
        private final List<SequenceNumber> records;

        private final List<SequenceNumber> items;
        private final boolean endOfShard;
        private final MemoryBudget.Reservation memory;
        private List<ShardRecord> payloads;

        Page(PageReader reader, ShardRecords sent) {
            List<ShardRecord> read = sent.getRecordsList();
            this.reader = reader;
            this.shard = reader.shard;
            this.payloads = read.stream().filter(settings.filter()).toList();
            this.records = read.stream().map(SequenceNumber::of).toList();
            this.items = payloads.size() == read.size()
                    ? records
                    : payloads.stream().map(SequenceNumber::of).toList();
            this.endOfShard = sent.getEndOfShard();
            this.memory =
                    context.services().parts().memory().open(context.pipe().account());
            memory.countAnyway(COPIES
                    * read.stream().mapToLong(ShardRecord::getSerializedSize).sum());
        }

        @Override
        public long position() {
            return RunningSteps.position(shard.index(), records.get(0).number());
        }

        @Override
        public List<ShardRecord> takeItems() {
            shard.setDelivering(true);
            List<ShardRecord> taken = payloads;
            payloads = List.of();
            return taken;
        }

        @Override
        public void freeMemory() {
            memory.close();
        }

        /** Only the first record that was not delivered can have failed: the later ones come again anyway. */
        @Override
        public CompletableFuture<?> settle(Outcome outcome) {
            freeMemory();
            int delivered = (int) outcome.results().stream()
                    .takeWhile(Outcome.Result.DELIVERED::equals)
                    .count();
            ShardRetries retries = shard.retries();
            if (delivered > 0) {
                retries.unblock();
            }
            if (delivered == items.size()) {
                return advance(delivered, 0);
            }
            if (!outcome.error().isEmpty()) {
                retries.block(outcome.error(), context.nowNanos());
            }
            if (outcome.results().get(delivered) != Outcome.Result.FAILED) {
                return advance(delivered, Math.min(outcome.holdMillis(), HOLD_MILLIS_MAX));
            }
            retries.failed(items.get(delivered).number());
            if (settings.attemptsMax() == 0 || retries.attempts() < settings.attemptsMax() || !shard.isHeld()) {
                return advance(delivered, retries.pauseMillis());
            }
            return sendDeadLetter(items.get(delivered), outcome.reason())
                    .thenComposeAsync(sent -> afterDeadLetter(delivered, sent), context.serial())
                    .exceptionallyComposeAsync(thrown -> withoutDeadLetter(delivered, thrown), context.serial());
        }

        private CompletableFuture<Boolean> sendDeadLetter(SequenceNumber failed, String reason) {
            GroupServices services = context.services();
            return services.listedQueue(context.pipe().account(), settings.deadLetterQueue())
                    .thenCompose(this::requirePermission)
                    .thenCompose(queue -> new DeadLetterSender(services, context.source(), queue).send(failed, reason));
        }

        private CompletableFuture<LocatedResource> requirePermission(LocatedResource deadLetters) {
            return context.permissions()
                    .map(permissions -> permissions.ofSend(context.pipe().creator(), deadLetters))
                    .orElse(WorkPermissions.NO_REFUSAL)
                    .thenApply(refusal -> {
                        if (refusal.isPresent()) {
                            throw new ApiFailure(ErrorShape.ACCESS_DENIED, refusal.get());
                        }
                        return deadLetters;
                    });
        }

        /** A record that has expired meanwhile is not passed here, so that the next read counts it as missed. */
        private CompletableFuture<Void> afterDeadLetter(int delivered, boolean sent) {
            shard.retries().unblock();
            return advance(sent ? delivered + 1 : delivered, 0);
        }

        private CompletableFuture<Void> withoutDeadLetter(int delivered, Throwable failure) {
            String error = "no dead letter: " + Failures.error(failure).text();
            context.health().failed(error);
            shard.retries().block(error, context.nowNanos());
            return advance(delivered, shard.retries().pauseMillis());
        }

        /** Stores that the first items are done, and has the rest read again after a pause. */
        private CompletableFuture<Void> advance(int itemsDone, long pauseMillis) {
            boolean whole = itemsDone == items.size();
            int done = whole ? records.size() : records.indexOf(items.get(itemsDone));
            CompletableFuture<Void> stored = done > 0
                    ? shard.checkpoint(records.get(done - 1).text(), whole && endOfShard)
                    : CompletableFuture.allOf();
            if (!whole) {
                shard.rewind(records.get(done).number());
            }
            return stored.thenRun(() -> {
                shard.setDelivering(false);
                reader.pollAfter(pauseMillis);
            });
        }
    }
}
