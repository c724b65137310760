package io.sluice.node.worker.pipe;

import io.sluice.api.v1.CheckpointResult;
import io.sluice.api.v1.ConsumeStreamResponse;
import io.sluice.api.v1.Lease;
import io.sluice.api.v1.ShardCheckpoint;
import io.sluice.api.v1.ShardRecords;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.api.stream.ShardIds;
import io.sluice.node.edge.stream.group.GroupSession;
import io.sluice.node.edge.stream.group.SessionPeer;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.model.stream.Pipe;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Follows the shards that a pipe's consumer group gives to this node, and keeps a {@link Reader} for each. A source
 * queue counts as one shard without records, so that one node at a time runs its pipe. Confined to the pipe's executor.
 */
public final class ShardFollower implements SessionPeer {
    private final PipeHealth health;
    private final Runnable changed;
    private final Runnable ended;

    /** Invariant: a shard is here from its assignment until it is lost, released or finished, and then never again. */
    private final Map<Lease, Shard> shards = new LinkedHashMap<>();

    private Optional<GroupSession> session = Optional.empty();
    private Function<Shard, Reader> readers = any -> page -> {};
    private int readsMax;
    private int recordsMax = 1;

    /** What a source does with one shard. */
    public interface Reader {
        default void begin() {}

        /** The answer to {@link Shard#poll}. */
        void read(ShardRecords page);

        /** The next record is unreadable. */
        default void stalled() {}

        default void tick() {}

        /** The last call. */
        default void forget() {}
    }

    /**
     * @param changed is run when a shard has come or gone
     * @param ended is run when this node is no longer a member
     */
    public ShardFollower(PipeHealth health, Runnable changed, Runnable ended) {
        this.health = health;
        this.changed = changed;
        this.ended = ended;
    }

    public void follow(GroupSession opened) {
        session = Optional.of(opened);
    }

    public void readWith(Function<Shard, Reader> factory) {
        readers = factory;
    }

    /** How many shards may be read at a time, and how many records of each. */
    public void limitReads(int reads, int records) {
        readsMax = reads;
        recordsMax = records;
        session().resume();
    }

    public boolean hasShards() {
        return !shards.isEmpty();
    }

    /** For a page that is handed to the sink now. A source drops the pages of a lease that has ended. */
    public Pipe.Cursor cursorOf(int shard) {
        return shards.values().stream()
                .filter(one -> one.cursor.shard() == shard)
                .findFirst()
                .orElseThrow()
                .cursor;
    }

    public void tick() {
        List.copyOf(shards.values()).forEach(shard -> shard.reader.tick());
        health.setBlocked(shards.values().stream()
                .flatMap(shard -> shard.retries.blocked().stream())
                .min(Comparator.comparingLong(PipeHealth.Blocked::sinceNanos)));
    }

    /** Leaves the consumer group. */
    public CompletableFuture<?> leave() {
        CompletableFuture<?> left = session.isPresent() ? session.get().leave() : CompletableFuture.allOf();
        end();
        return left;
    }

    @Override
    public int recordsMax() {
        return recordsMax;
    }

    /** Batches have reservations of their own. */
    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public int readsMax() {
        return readsMax;
    }

    @Override
    public void send(ConsumeStreamResponse response) {
        switch (response.getStepCase()) {
            case ASSIGNED -> assign(response.getAssigned());
            case RECORDS ->
                find(response.getRecords().getLease()).ifPresent(shard -> shard.reader.read(response.getRecords()));
            case REVOKING -> find(response.getRevoking()).ifPresent(Shard::revoke);
            case LOST -> find(response.getLost()).ifPresent(Shard::forget);
            case CHECKPOINTED ->
                find(response.getCheckpointed().getCheckpoint().getLease())
                        .ifPresent(shard -> shard.checkpointed(response.getCheckpointed()));
            case STALLED -> {
                health.failed(response.getStalled().getReason());
                find(response.getStalled().getLease()).ifPresent(shard -> shard.reader.stalled());
            }
            case HEARTBEAT, STEP_NOT_SET -> {}
        }
    }

    @Override
    public void ended(ApiError reason) {
        end();
    }

    private void end() {
        List.copyOf(shards.values()).forEach(Shard::forget);
        health.setBlocked(Optional.empty());
        ended.run();
    }

    private void assign(Lease lease) {
        Shard shard = new Shard(lease);
        shards.put(lease, shard);
        health.gotShard();
        shard.reader = readers.apply(shard);
        shard.reader.begin();
        changed.run();
    }

    private Optional<Shard> find(Lease lease) {
        return Optional.ofNullable(shards.get(lease));
    }

    private GroupSession session() {
        return session.orElseThrow();
    }

    /** One shard under one lease. Once that has ended, its methods change nothing. */
    public final class Shard {
        private final Lease lease;
        private final Pipe.Cursor cursor;
        private final ShardRetries retries = new ShardRetries();
        private Reader reader = page -> {};

        /** Those that are on their way. They are answered in this order. */
        private final Deque<CompletableFuture<Void>> checkpoints = new ArrayDeque<>();

        private boolean delivering;
        private boolean revoked;

        private Shard(Lease lease) {
            this.lease = lease;
            this.cursor = session().cursor(lease);
        }

        public Lease lease() {
            return lease;
        }

        public int index() {
            return ShardIds.parse(lease.getShardId()).orElseThrow();
        }

        public ShardRetries retries() {
            return retries;
        }

        public boolean isHeld() {
            return shards.containsKey(lease) && session().holds(lease);
        }

        /** Asks for one page. */
        public void poll() {
            if (isHeld()) {
                session().poll(lease);
            }
        }

        /** Number of the record with which the next page begins; 0 for the oldest. */
        public long next() {
            return session().next(lease);
        }

        public void rewind(long number) {
            session().rewind(lease, number);
        }

        /** The plan that was open when the shard was assigned. */
        public Optional<BatchPlan> inheritedPlan() {
            return session().inheritedPlan(lease);
        }

        /** A refusal means that the shard or this worker is about to be replaced, so the shard is then forgotten. */
        public void logPlan(BatchPlan plan, Runnable logged) {
            session().plan(lease, plan, accepted -> {
                if (accepted) {
                    logged.run();
                } else {
                    forget();
                }
            });
        }

        /** A revoked shard is kept while it delivers, so that its next owner need not repeat the batch. */
        public void setDelivering(boolean now) {
            delivering = now;
            if (revoked) {
                revoke();
            }
        }

        /**
         * Completes when it is stored, or the shard is gone.
         *
         * @param last the last record that is done; empty if there is no further one
         */
        public CompletableFuture<Void> checkpoint(String last, boolean endOfShard) {
            if (!isHeld()) {
                return CompletableFuture.allOf();
            }
            CompletableFuture<Void> stored = new CompletableFuture<>();
            checkpoints.add(stored);
            session()
                    .checkpoint(
                            ShardCheckpoint.newBuilder()
                                    .setLease(lease)
                                    .setSequenceNumber(last)
                                    .setEndOfShard(endOfShard)
                                    .build(),
                            CompletableFuture::allOf);
            return stored;
        }

        /** Goes on at this record, and stores that all earlier ones are done. */
        public CompletableFuture<Void> checkpointBefore(long number) {
            rewind(number);
            return checkpoint(new SequenceNumber(session().stream().id(), index(), number - 1).text(), false);
        }

        /** Stores that a closed shard is done, without reading what lies before its end. */
        public void finishAt(long end) {
            session().skipToEnd(lease, end);
            var unused = checkpoint("", true);
        }

        /** Whether records lie between the next page and this number. */
        public boolean wouldSkip(long number) {
            return ExpiredRecords.between(Math.max(1, next()), number) > 0;
        }

        private void checkpointed(CheckpointResult result) {
            if (result.getFenced() || result.getCheckpoint().getEndOfShard()) {
                forget();
            }
            Optional.ofNullable(checkpoints.poll()).ifPresent(stored -> stored.complete(null));
        }

        private void revoke() {
            revoked = true;
            if (!delivering && isHeld()) {
                forget();
                session().release(lease);
            }
        }

        private void forget() {
            if (shards.remove(lease, this)) {
                reader.forget();
                List.copyOf(checkpoints).forEach(stored -> stored.complete(null));
                changed.run();
            }
        }
    }
}
