package io.sluice.client;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.PutRecordsResponse;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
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
 * <p>If a call fails for good, its records and all that are not yet sent fail, so that none overtakes a lost one, until
 * {@link #resume}. It keeps batching by the shards that it began with, which is also correct after a reshard.
 * Thread-safe.
 */
public final class StreamProducer implements AutoCloseable {
    private static final int SMALL_CALL_BYTES = 64 << 10;
    private static final long THROTTLED_MILLIS = 100;

    private final Putter putter;
    private final Function<String, Optional<String>> leaders;
    private final int bufferBytes;
    private final long holdMillisMax;
    private final Semaphore room;
    private final NavigableMap<BigInteger, Lane> lanes = new TreeMap<>();
    private final Map<String, Node> nodes = new ConcurrentHashMap<>();
    private final UnreportedFailures unreported = new UnreportedFailures();
    private final UnfinishedSends unfinished;
    private volatile @Nullable RuntimeException failure;
    private volatile boolean closed;
    private volatile Form form = Form.PLAIN;

    interface Putter {
        /** Sends an encoded {@code PackedRecords}, in the plain form of a request unless {@code packed}. */
        CompletableFuture<PutRecordsResponse> put(String shardId, ByteString records, boolean packed);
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

        boolean takes(int records, long bytes) {
            return records <= recordsMax && bytes <= bytesMax;
        }
    }

    StreamProducer(
            List<ShardInfo> shards,
            int bufferBytes,
            long holdMillisMax,
            Function<String, Optional<String>> leaders,
            UnfinishedSends unfinished,
            Putter putter) {
        this.unfinished = unfinished;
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
     * Copies the record, and blocks while the buffer is full. Callbacks of the future must not send, flush or resume,
     * because they may occupy the thread that frees the buffer.
     */
    public CompletableFuture<RecordId> send(OutgoingRecord record) {
        return sendAll(List.of(record)).get(0);
    }

    /** Like sending each, but with fewer calls. */
    public List<CompletableFuture<RecordId>> sendAll(List<OutgoingRecord> records) {
        if (closed) {
            throw new SluiceException.Closed("the producer is closed");
        }
        unreported.noteNewRecord();
        List<OutgoingRecord> all = List.copyOf(records);
        MessageDigest md5 = md5();
        List<Lane> chosen = all.stream()
                .map(record -> lanes.floorEntry(hashKey(record, md5)).getValue())
                .toList();
        Set<Lane> used = new LinkedHashSet<>(chosen);
        List<CompletableFuture<RecordId>> results = new ArrayList<>(all.size());
        while (results.size() < all.size()) {
            int from = results.size();
            int to = endOfStep(all, from);
            results.addAll(enqueue(all.subList(from, to), chosen.subList(from, to), used));
        }
        dispatch(used);
        return results;
    }

    /** Waits until all that was sent is stored, or throws why it is not. */
    public void flush() {
        long mark = unreported.mark();
        acquire(bufferBytes);
        RuntimeException failed = unreported.report(mark).orElse(failure);
        room.release(bufferBytes);
        if (failed != null) {
            throw failed;
        }
    }

    /**
     * Accepts records again after a failure. It first waits until the buffered ones are stored or dropped, so that none
     * overtakes a failed one. Send the failed records again first, to keep their order. A flush still reports
     * each of them, until a report is followed by a new record.
     */
    public void resume() {
        acquire(bufferBytes);
        failure = null;
        room.release(bufferBytes);
    }

    /** Waits until all that was sent is stored, or throws why it is not, unless a flush has already done so. */
    @Override
    public void close() {
        closed = true;
        acquire(bufferBytes);
        room.release(bufferBytes);
        unreported.reportIfNew().ifPresent(failed -> {
            throw failed;
        });
    }

    /** A step has one record, or as many as fit the buffer and a call of either form. */
    private int endOfStep(List<OutgoingRecord> records, int from) {
        int last = Math.min(records.size(), from + Form.PLAIN.recordsMax);
        long bytes = 0;
        for (int i = from; i < last; i++) {
            bytes += RecordChunk.bytes(records.get(i));
            if (i > from && bytes > Math.min(bufferBytes, Form.PLAIN.bytesMax)) {
                return i;
            }
        }
        return last;
    }

    /** Adds one chunk to each chosen lane. Dispatches the {@code used} ones before it waits for the buffer. */
    private List<CompletableFuture<RecordId>> enqueue(List<OutgoingRecord> step, List<Lane> chosen, Set<Lane> used) {
        Map<Lane, List<OutgoingRecord>> byLane = new LinkedHashMap<>();
        for (int i = 0; i < step.size(); i++) {
            byLane.computeIfAbsent(chosen.get(i), any -> new ArrayList<>()).add(step.get(i));
        }
        Map<Lane, Iterator<CompletableFuture<RecordId>>> results = new HashMap<>();
        byLane.forEach((lane, records) -> {
            RecordChunk chunk = RecordChunk.of(records, bufferBytes);
            if (room.hasQueuedThreads() || !room.tryAcquire(chunk.bytes())) {
                dispatch(used);
                acquire(chunk.bytes());
            }
            try {
                unfinished.add(chunk.count());
            } catch (SluiceException.Closed e) {
                room.release(chunk.bytes());
                dispatch(used);
                throw e;
            }
            lane.add(chunk);
            results.put(lane, chunk.results().iterator());
        });
        return chosen.stream()
                .map(lane -> Objects.requireNonNull(results.get(lane)).next())
                .toList();
    }

    private void dispatch(Collection<Lane> ready) {
        Map<String, List<Lane>> byLeader = new LinkedHashMap<>();
        for (Lane lane : ready) {
            byLeader.computeIfAbsent(leaders.apply(lane.shardId).orElse(lane.shardId), any -> new ArrayList<>())
                    .add(lane);
        }
        byLeader.forEach((leader, led) ->
                nodes.computeIfAbsent(leader, any -> new Node()).take(led).forEach(call -> call.put(call.chunks)));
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
        private final Queue<RecordChunk> queue = new ArrayDeque<>();
        private long queuedBytes;
        private boolean busy;

        Lane(String shardId) {
            this.shardId = shardId;
        }

        synchronized void add(RecordChunk chunk) {
            queue.add(chunk);
            queuedBytes += chunk.bytes();
        }

        synchronized long readyBytes() {
            return busy ? 0 : queuedBytes;
        }

        /** Empty while a call is in flight. */
        synchronized List<RecordChunk> take(Form form) {
            List<RecordChunk> batch = new ArrayList<>();
            long bytes = 0;
            int count = 0;
            while (!busy && !queue.isEmpty()) {
                bytes += queue.element().bytes();
                count += queue.element().count();
                if (failure == null && !batch.isEmpty() && !form.takes(count, bytes)) {
                    break;
                }
                queuedBytes -= queue.element().bytes();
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
                List<RecordChunk> batch = lane.take(used);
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
        private final List<RecordChunk> chunks = new ArrayList<>();
        private int count;
        private int bytes;

        Call(Node node, Form form) {
            this.node = node;
            this.form = form;
        }

        boolean takes(List<RecordChunk> batch) {
            return form.takes(count + RecordChunk.count(batch), (long) bytes + RecordChunk.bytes(batch));
        }

        void carry(Lane lane, List<RecordChunk> batch) {
            carried.add(lane);
            chunks.addAll(batch);
            count += RecordChunk.count(batch);
            bytes += RecordChunk.bytes(batch);
        }

        /** A call that is throttled or waits for an election must not stop the other shards of its node. */
        void holdOthers() {
            var unused = end.thenRun(() -> dispatch(node.release(this)));
            var unusedEnd = end.completeOnTimeout(null, holdMillisMax, TimeUnit.MILLISECONDS);
        }

        void put(List<RecordChunk> batch) {
            RuntimeException failed = failure;
            CompletableFuture<PutRecordsResponse> call = failed != null
                    ? CompletableFuture.failedFuture(failed)
                    : putter.put(carried.get(0).shardId, RecordChunk.join(batch), form == Form.PACKED);
            var unused = call.whenComplete((response, thrown) -> {
                if (thrown == null) {
                    answered(batch, response);
                } else {
                    failed(batch, Pending.translate(thrown));
                }
            });
        }

        private void answered(List<RecordChunk> batch, PutRecordsResponse response) {
            StreamProducer.this.form = response.getPrefersPacked() ? Form.PACKED : Form.PLAIN;
            List<List<@Nullable RecordId>> ids = RecordChunk.split(RecordIds.of(response), batch);
            List<RecordChunk> throttled = IntStream.range(0, batch.size())
                    .mapToObj(i -> batch.get(i).notStored(ids.get(i)))
                    .flatMap(Optional::stream)
                    .toList();
            if (throttled.isEmpty()) {
                goOn();
            } else {
                CompletableFuture.delayedExecutor(THROTTLED_MILLIS, TimeUnit.MILLISECONDS)
                        .execute(() -> put(throttled));
            }
            unfinished.finish(RecordChunk.count(batch) - RecordChunk.count(throttled), null);
            room.release(RecordChunk.bytes(batch) - RecordChunk.bytes(throttled));
            IntStream.range(0, batch.size()).forEach(i -> batch.get(i).complete(ids.get(i)));
        }

        private void failed(List<RecordChunk> batch, RuntimeException cause) {
            failure = cause;
            unreported.add(RecordChunk.count(batch), cause);
            unfinished.finish(RecordChunk.count(batch), cause);
            room.release(RecordChunk.bytes(batch));
            batch.forEach(chunk -> chunk.fail(cause));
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
    }
}
