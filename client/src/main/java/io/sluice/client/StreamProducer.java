package io.sluice.client;

import io.sluice.api.v1.PutRecordsResponse;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Puts records in batches, straight to the leaders of their shards. Each shard has one call in flight, and each node
 * one small call; the records that arrive meanwhile form the next. So there is no delay to tune, and each key stays in
 * order. Retries store nothing twice.
 *
 * <p>If a call fails for good, its records and all that are not yet sent fail, so that none overtakes a lost one; make
 * a new producer then. It keeps batching by the shards that it began with, which is also correct after a reshard.
 * Thread-safe.
 */
public final class StreamProducer implements AutoCloseable {
    private static final int SMALL_CALL_BYTES = 64 << 10;
    private static final int RECORD_OVERHEAD_BYTES = 128;
    private static final long THROTTLED_MILLIS = 100;

    private final Putter putter;
    private final Function<String, Optional<String>> leaders;
    private final int bufferBytes;
    private final long holdMillisMax;
    private final Semaphore room;
    private final NavigableMap<BigInteger, Lane> lanes = new TreeMap<>();
    private final Map<String, Node> nodes = new ConcurrentHashMap<>();
    private volatile @Nullable RuntimeException failure;
    private volatile boolean closed;
    private volatile Form form = Form.PLAIN;

    interface Putter {
        CompletableFuture<PutRecordsResponse> put(String shardId, List<OutgoingRecord> records, boolean packed);
    }

    /** The forms of a request, each with what a node stores with one command. Responses say which to use. */
    private enum Form {
        PLAIN(500, 512 << 10),
        PACKED(10_000, 1 << 20);

        final int recordsMax;
        final int bytesMax;

        Form(int recordsMax, int bytesMax) {
            this.recordsMax = recordsMax;
            this.bytesMax = bytesMax;
        }
    }

    private record Waiting(OutgoingRecord record, int bytes, CompletableFuture<RecordId> stored) {}

    StreamProducer(
            List<ShardInfo> shards,
            int bufferBytes,
            long holdMillisMax,
            Function<String, Optional<String>> leaders,
            Putter putter) {
        this.holdMillisMax = holdMillisMax;
        this.leaders = leaders;
        if (bufferBytes < 1) {
            throw new IllegalArgumentException("bufferBytes must be positive, not " + bufferBytes);
        }
        this.putter = putter;
        this.bufferBytes = bufferBytes;
        this.room = new Semaphore(bufferBytes, true);
        shards.stream().filter(ShardInfo::open).forEach(shard -> lanes.put(shard.firstHashKey(), new Lane(shard.id())));
    }

    /**
     * Blocks while the buffer is full. The data must not change until the future completes. Callbacks of the future
     * must not send or flush, because they may occupy the thread that frees the buffer.
     */
    public CompletableFuture<RecordId> send(OutgoingRecord record) {
        return sendAll(List.of(record)).get(0);
    }

    /** Like sending each, but with fewer calls. */
    public List<CompletableFuture<RecordId>> sendAll(List<OutgoingRecord> records) {
        if (closed) {
            throw new SluiceException.Closed("the producer is closed");
        }
        MessageDigest md5 = md5();
        List<Lane> chosen = records.stream()
                .map(record -> lanes.floorEntry(hashKey(record, md5)).getValue())
                .toList();
        Set<Lane> used = new LinkedHashSet<>(chosen);
        List<CompletableFuture<RecordId>> results = new ArrayList<>(records.size());
        for (OutgoingRecord record : records) {
            int bytes = Math.min(
                    bufferBytes,
                    record.data().remaining() + 3 * record.partitionKey().length() + RECORD_OVERHEAD_BYTES);
            if (room.hasQueuedThreads() || !room.tryAcquire(bytes)) {
                dispatch(used);
                acquire(bytes);
            }
            Waiting waiting = new Waiting(record, bytes, new CompletableFuture<>());
            chosen.get(results.size()).add(waiting);
            results.add(waiting.stored);
        }
        dispatch(used);
        return results;
    }

    /** Waits until all that was sent is stored, or throws why it is not. */
    public void flush() {
        acquire(bufferBytes);
        room.release(bufferBytes);
        RuntimeException failed = failure;
        if (failed != null) {
            throw failed;
        }
    }

    /** Flushes. */
    @Override
    public void close() {
        closed = true;
        flush();
    }

    private void dispatch(Collection<Lane> ready) {
        Map<String, List<Lane>> byLeader = new LinkedHashMap<>();
        for (Lane lane : ready) {
            byLeader.computeIfAbsent(leaders.apply(lane.shardId).orElse(lane.shardId), any -> new ArrayList<>())
                    .add(lane);
        }
        byLeader.forEach((leader, led) ->
                nodes.computeIfAbsent(leader, any -> new Node()).take(led).forEach(call -> call.put(call.records)));
    }

    private void acquire(int bytes) {
        try {
            room.acquire(bytes);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SluiceException.Closed("the calling thread was interrupted");
        }
    }

    private static BigInteger hashKey(OutgoingRecord record, MessageDigest md5) {
        return record.explicitHashKey().isEmpty()
                ? new BigInteger(1, md5.digest(record.partitionKey().getBytes(StandardCharsets.UTF_8)))
                : new BigInteger(record.explicitHashKey()).max(BigInteger.ZERO);
    }

    private static MessageDigest md5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has MD5", e);
        }
    }

    /** The records for one shard. */
    private final class Lane {
        private final String shardId;
        private final Queue<Waiting> queue = new ArrayDeque<>();
        private long queuedBytes;
        private boolean busy;

        Lane(String shardId) {
            this.shardId = shardId;
        }

        synchronized void add(Waiting waiting) {
            queue.add(waiting);
            queuedBytes += waiting.bytes;
        }

        synchronized long readyBytes() {
            return busy ? 0 : queuedBytes;
        }

        /** Empty while a call is in flight. */
        synchronized List<Waiting> take(Form form) {
            List<Waiting> batch = new ArrayList<>();
            long bytes = 0;
            while (!busy && !queue.isEmpty()) {
                bytes += queue.element().bytes;
                if (failure == null && !batch.isEmpty() && (batch.size() == form.recordsMax || bytes > form.bytesMax)) {
                    break;
                }
                queuedBytes -= queue.element().bytes;
                batch.add(queue.remove());
            }
            busy |= !batch.isEmpty();
            return batch;
        }

        synchronized void release() {
            busy = false;
        }
    }

    /**
     * Makes the calls to one leader. Small batches share a call, and so a log entry. While a small call is in flight,
     * further small batches wait for it, because a call costs a node more than a few records do.
     */
    private final class Node {
        private final Set<Lane> held = new LinkedHashSet<>();
        private @Nullable Call small;

        synchronized List<Call> take(List<Lane> ready) {
            boolean holding = !held.isEmpty();
            ready.stream().filter(lane -> lane.readyBytes() > 0).forEach(held::add);
            if (small != null && held.stream().mapToLong(Lane::readyBytes).sum() < SMALL_CALL_BYTES) {
                if (!holding && !held.isEmpty()) {
                    small.holdOthers();
                }
                return List.of();
            }
            Form used = form;
            List<Call> calls = new ArrayList<>();
            for (Lane lane : held) {
                List<Waiting> batch = lane.take(used);
                if (!batch.isEmpty()) {
                    if (calls.isEmpty() || !calls.get(calls.size() - 1).takes(batch)) {
                        calls.add(new Call(this, used));
                    }
                    calls.get(calls.size() - 1).carry(lane, batch);
                }
            }
            held.clear();
            small = calls.size() == 1 && calls.get(0).bytes < SMALL_CALL_BYTES ? calls.get(0) : null;
            return calls;
        }

        /** Returns the shards that have waited for a call. */
        synchronized List<Lane> release(Call call) {
            if (!call.equals(small)) {
                return List.of();
            }
            small = null;
            List<Lane> released = List.copyOf(held);
            held.clear();
            return released;
        }
    }

    /** The batches of some shards with the same leader. */
    private final class Call {
        private final Node node;
        private final Form form;
        private final CompletableFuture<Void> end = new CompletableFuture<>();
        private final List<Lane> carried = new ArrayList<>();
        private final List<Waiting> records = new ArrayList<>();
        private int bytes;

        Call(Node node, Form form) {
            this.node = node;
            this.form = form;
        }

        boolean takes(List<Waiting> batch) {
            return records.size() + batch.size() <= form.recordsMax && bytes + bytes(batch) <= form.bytesMax;
        }

        void carry(Lane lane, List<Waiting> batch) {
            carried.add(lane);
            records.addAll(batch);
            bytes += bytes(batch);
        }

        /** A call that is throttled or waits for an election must not stop the other shards of its node. */
        void holdOthers() {
            var unused = end.thenRun(() -> dispatch(node.release(this)));
            var unusedEnd = end.completeOnTimeout(null, holdMillisMax, TimeUnit.MILLISECONDS);
        }

        void put(List<Waiting> batch) {
            RuntimeException failed = failure;
            CompletableFuture<PutRecordsResponse> call = failed != null
                    ? CompletableFuture.failedFuture(failed)
                    : putter.put(
                            carried.get(0).shardId,
                            batch.stream().map(Waiting::record).toList(),
                            form == Form.PACKED);
            var unused = call.whenComplete((response, thrown) -> {
                if (thrown == null) {
                    answered(batch, response);
                } else {
                    failed(batch, Pending.translate(thrown));
                }
            });
        }

        private void answered(List<Waiting> batch, PutRecordsResponse response) {
            StreamProducer.this.form = response.getPrefersPacked() ? Form.PACKED : Form.PLAIN;
            List<@Nullable RecordId> ids = RecordIds.of(response);
            List<Waiting> throttled = IntStream.range(0, batch.size())
                    .filter(i -> ids.get(i) == null)
                    .mapToObj(batch::get)
                    .toList();
            if (throttled.isEmpty()) {
                goOn();
            } else {
                CompletableFuture.delayedExecutor(THROTTLED_MILLIS, TimeUnit.MILLISECONDS)
                        .execute(() -> put(throttled));
            }
            room.release(bytes(batch) - bytes(throttled));
            for (int i = 0; i < batch.size(); i++) {
                RecordId id = ids.get(i);
                if (id != null) {
                    batch.get(i).stored.complete(id);
                }
            }
        }

        private void failed(List<Waiting> batch, RuntimeException cause) {
            failure = cause;
            room.release(bytes(batch));
            batch.forEach(waiting -> waiting.stored.completeExceptionally(cause));
            goOn();
        }

        private void goOn() {
            carried.forEach(Lane::release);
            // A call learns the leader of its first shard only.
            Collections.rotate(carried, 1);
            carried.addAll(node.release(this));
            dispatch(carried);
            end.complete(null);
        }

        private static int bytes(List<Waiting> records) {
            return records.stream().mapToInt(Waiting::bytes).sum();
        }
    }
}
