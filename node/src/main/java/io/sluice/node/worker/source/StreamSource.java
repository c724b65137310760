package io.sluice.node.worker.source;

import io.sluice.api.v1.ConsumeStreamResponse;
import io.sluice.api.v1.Lease;
import io.sluice.api.v1.ShardCheckpoint;
import io.sluice.api.v1.ShardRecord;
import io.sluice.api.v1.ShardRecords;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.edge.call.Failures;
import io.sluice.node.edge.resource.LocatedResource;
import io.sluice.node.edge.stream.group.DeadLetterSender;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.edge.stream.group.GroupSession;
import io.sluice.node.edge.stream.shard.SequenceNumber;
import io.sluice.node.model.ResourceName;
import io.sluice.node.raft.propose.Batch;
import io.sluice.node.worker.pipe.ExpiredRecords;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PipeHealth;
import io.sluice.node.worker.pipe.PipeShare;
import io.sluice.node.worker.pipe.ShardRetries;
import io.sluice.node.worker.pipe.Source;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The shards that this node owns, as the source of a pipe. A batch is a page of one shard, and the next one is read
 * when its checkpoint is stored. Confined to {@code serial}.
 */
public final class StreamSource implements Source<ShardRecord>, PipeShare {
    /** How often a page that waits for its window to end is read again. */
    private static final long REFILL_MILLIS = 1_000;

    /** The page, the request, and its encoding. */
    private static final int COPIES = 3;

    private final GroupServices services;
    private final Supplier<GroupSession> session;
    private final Settings settings;
    private final PipeHealth health;
    private final Executor serial;
    private final Map<Lease, Shard> shards = new HashMap<>();
    private final Deque<Page> ready = new ArrayDeque<>();
    private Runnable changed = () -> {};
    private int wanted;

    /**
     * How a stream is read.
     *
     * @param filter records that it refuses count as delivered
     * @param attemptsMax after so many failures a record goes to the dead-letter queue; 0 for never
     */
    public record Settings(
            ResourceName stream,
            int batchSize,
            Duration window,
            Predicate<ShardRecord> filter,
            int attemptsMax,
            String deadLetterQueue) {}

    private static final class Shard {
        /** Number of the record that the next page should begin with; 0 if unknown. */
        private long expected;

        /** When the next page began to wait for more records; the greatest value while none waits. */
        private long fillingSinceMillis = Long.MAX_VALUE;

        private final ShardRetries retries = new ShardRetries();
        private CompletableFuture<Void> checkpoint = CompletableFuture.allOf();
    }

    public StreamSource(
            GroupServices services,
            Supplier<GroupSession> session,
            Settings settings,
            PipeHealth health,
            Executor serial) {
        this.services = services;
        this.session = session;
        this.settings = settings;
        this.health = health;
        this.serial = serial;
    }

    @Override
    public void start(Runnable given) {
        changed = given;
    }

    @Override
    public void want(int batches) {
        wanted = batches;
        while (ready.size() > batches) {
            Page page = ready.removeLast();
            var unused = page.settle(Outcome.returned(page.items.size(), ""));
        }
        session.get().resume();
    }

    @Override
    public Optional<Batch<ShardRecord>> next() {
        return Optional.ofNullable(ready.poll());
    }

    @Override
    public void tick() {
        health.setBlocked(shards.values().stream()
                .flatMap(shard -> shard.retries.blocked().stream())
                .min(Comparator.comparingLong(PipeHealth.Blocked::sinceNanos)));
    }

    @Override
    public CompletableFuture<?> close() {
        health.setBlocked(Optional.empty());
        return CompletableFuture.allOf();
    }

    @Override
    public boolean mayDeliver() {
        return true;
    }

    @Override
    public int readsMax() {
        return wanted - ready.size();
    }

    @Override
    public int recordsMax() {
        return settings.batchSize();
    }

    @Override
    public void ended() {
        shards.values().forEach(shard -> shard.checkpoint.complete(null));
        shards.clear();
    }

    @Override
    public void accept(ConsumeStreamResponse response) {
        switch (response.getStepCase()) {
            case ASSIGNED -> {
                shards.put(response.getAssigned(), new Shard());
                poll(response.getAssigned());
            }
            case RECORDS -> read(response.getRecords());
            case REVOKING -> {
                forget(response.getRevoking());
                session.get().release(response.getRevoking());
            }
            case LOST -> forget(response.getLost());
            case CHECKPOINTED ->
                Optional.ofNullable(shards.get(
                                response.getCheckpointed().getCheckpoint().getLease()))
                        .ifPresent(shard -> shard.checkpoint.complete(null));
            case STALLED -> health.failed(response.getStalled().getReason());
            case HEARTBEAT, STEP_NOT_SET -> {}
        }
    }

    private void forget(Lease lease) {
        Optional.ofNullable(shards.remove(lease)).ifPresent(shard -> shard.checkpoint.complete(null));
    }

    private void poll(Lease lease) {
        Shard shard = shards.get(lease);
        if (shard != null && session.get().holds(lease)) {
            shard.expected = session.get().next(lease);
            session.get().poll(lease);
        } else {
            forget(lease);
        }
    }

    private void pollAfter(Lease lease, long millis) {
        (millis == 0 ? serial : CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, serial))
                .execute(() -> poll(lease));
    }

    private void read(ShardRecords sent) {
        Shard shard = shards.get(sent.getLease());
        if (shard == null) {
            return;
        }
        List<ShardRecord> records = sent.getRecordsList();
        if (!records.isEmpty() && shard.expected > 0) {
            health.expired(ExpiredRecords.between(shard.expected, number(records.get(0))));
        }
        int repeated = (int) records.stream()
                .takeWhile(record -> shard.retries.hasFailed(number(record)))
                .count();
        boolean cut = repeated > 0 && repeated < records.size();
        if (cut) {
            session.get().rewind(sent.getLease(), number(records.get(repeated)));
        }
        long waitMillis = repeated > 0 ? 0 : millisToFill(shard, sent);
        if (waitMillis > 0) {
            session.get().rewind(sent.getLease(), number(records.get(0)));
            pollAfter(sent.getLease(), Math.min(waitMillis, REFILL_MILLIS));
            return;
        }
        shard.fillingSinceMillis = Long.MAX_VALUE;
        Page page = new Page(
                sent.getLease(),
                shard,
                cut ? List.copyOf(records.subList(0, repeated)) : records,
                !cut && sent.getEndOfShard());
        if (page.items.isEmpty()) {
            var unused = page.settle(Outcome.delivered(0));
        } else {
            ready.add(page);
            changed.run();
        }
    }

    /** How long a page may still wait for more records. */
    private long millisToFill(Shard shard, ShardRecords page) {
        if (settings.window().isZero()
                || page.getEndOfShard()
                || page.getRecordsBehindLatest() > 0
                || page.getRecordsCount() >= settings.batchSize()) {
            return 0;
        }
        long nowMillis = services.parts().clockMillis().getAsLong();
        shard.fillingSinceMillis = Math.min(shard.fillingSinceMillis, nowMillis);
        // The arrival is a log time, which is ahead of the clock after clocks were set back.
        return Math.min(page.getRecords(0).getApproximateArrivalTimestamp(), shard.fillingSinceMillis)
                + settings.window().toMillis()
                - nowMillis;
    }

    private static long number(ShardRecord record) {
        return SequenceNumber.of(record).number();
    }

    private final class Page implements Batch<ShardRecord> {
        private final Lease lease;
        private final Shard shard;
        private final List<SequenceNumber> records;
        private final List<SequenceNumber> items;
        private final boolean endOfShard;
        private final MemoryBudget.Reservation memory;
        private List<ShardRecord> payloads;

        Page(Lease lease, Shard shard, List<ShardRecord> read, boolean endOfShard) {
            this.lease = lease;
            this.shard = shard;
            this.payloads = read.stream().filter(settings.filter()).toList();
            this.records = read.stream().map(SequenceNumber::of).toList();
            this.items = payloads.size() == read.size()
                    ? records
                    : payloads.stream().map(SequenceNumber::of).toList();
            this.endOfShard = endOfShard;
            this.memory = services.parts().memory().open(settings.stream().account());
            memory.countAnyway(COPIES
                    * read.stream().mapToLong(ShardRecord::getSerializedSize).sum());
        }

        @Override
        public List<ShardRecord> takeItems() {
            List<ShardRecord> taken = payloads;
            payloads = List.of();
            return taken;
        }

        @Override
        public void freeMemory() {
            memory.close();
        }

        @Override
        public CompletableFuture<?> settle(Outcome outcome) {
            int delivered = countFrom(0, Outcome.Result.DELIVERED, outcome);
            int failed = countFrom(delivered, Outcome.Result.FAILED, outcome);
            if (delivered < items.size() && !outcome.error().isEmpty()) {
                shard.retries.block(outcome.error(), delivered > 0);
            }
            if (failed == 0) {
                return advance(delivered, Math.min(outcome.holdMillis(), ShardRetries.PAUSE_MILLIS_MIN));
            }
            shard.retries.failed(
                    items.get(delivered).number(),
                    items.get(delivered + failed - 1).number());
            long retryMillis = shard.retries.pauseMillis();
            if (settings.attemptsMax() == 0
                    || shard.retries.attempts() < settings.attemptsMax()
                    || !session.get().holds(lease)) {
                return advance(delivered, retryMillis);
            }
            return deadLetter(items.subList(delivered, delivered + failed), outcome.reason())
                    .thenComposeAsync(sent -> advance(delivered + sent, sent == failed ? 0 : retryMillis), serial);
        }

        /** Completes with the number of records that were sent. */
        private CompletableFuture<Integer> deadLetter(List<SequenceNumber> failed, String reason) {
            AtomicInteger sent = new AtomicInteger();
            LocatedResource stream = session.get().stream();
            return services.listedQueue(settings.stream().account(), settings.deadLetterQueue())
                    .thenApply(queue -> new DeadLetterSender(services, stream, queue))
                    .thenCompose(sender -> Futures.inOrder(
                            failed, record -> sender.send(record, reason).thenRun(sent::incrementAndGet)))
                    .handle((done, thrown) -> {
                        if (thrown != null) {
                            health.failed(
                                    "no dead letter: " + Failures.error(thrown).text());
                        }
                        return sent.get();
                    });
        }

        /** Stores that the first items are done, and has the rest read again after a pause. */
        private CompletableFuture<Void> advance(int itemsDone, long pauseMillis) {
            memory.close();
            boolean whole = itemsDone == items.size();
            if (itemsDone > 0 && pauseMillis == 0) {
                shard.retries.unblock();
            }
            int done = whole ? records.size() : records.indexOf(items.get(itemsDone));
            CompletableFuture<Void> stored = new CompletableFuture<>();
            if (shards.containsKey(lease) && session.get().holds(lease) && (done > 0 || whole)) {
                shard.checkpoint = stored;
                session.get()
                        .checkpoint(
                                ShardCheckpoint.newBuilder()
                                        .setLease(lease)
                                        .setSequenceNumber(
                                                done == 0
                                                        ? ""
                                                        : records.get(done - 1).text())
                                        .setEndOfShard(whole && endOfShard)
                                        .build(),
                                CompletableFuture::allOf);
            } else {
                stored.complete(null);
            }
            if (!whole) {
                session.get().rewind(lease, records.get(done).number());
            }
            return stored.thenRun(() -> pollAfter(lease, pauseMillis));
        }

        private static int countFrom(int index, Outcome.Result result, Outcome outcome) {
            return (int) outcome.results().stream()
                    .skip(index)
                    .takeWhile(one -> one == result)
                    .count();
        }
    }
}
