package io.sluice.node.machine.part;

import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.tablet.ExecutedRequestsRow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Remembers requests after their replies have left the {@link ReplyWindow}, so that a late attempt is refused and does
 * not run again. Only hashes are kept, in buckets by the time of execution. A bucket is deleted as a whole.
 */
final class ExecutedRequests {
    /** About as long as TCP retransmits. */
    private static final long KEPT_MILLIS = 15 * 60_000;

    private static final long BUCKET_MILLIS = 30_000;

    /** Above this, requests are forgotten as soon as they are older than {@link Limits#REPLY_KEPT_MILLIS}. */
    private static final int OLD_MAX = 250_000;

    /** Above this, new requests are refused. A tablet would have to execute 28,000 calls a second. */
    private static final int SIZE_MAX = 4_000_000;

    private final Table<Keys.OfNumber, ExecutedRequestsRow> table;
    private final Deque<Bucket> buckets = new ArrayDeque<>();
    private final List<Long> added = new ArrayList<>();
    private long addedMillis;

    private static final class Bucket {
        final HashSet64 hashes = new HashSet64();
        long firstIndex;
        long lastIndex;
        long lastMillis;
    }

    ExecutedRequests(Table<Keys.OfNumber, ExecutedRequestsRow> table) {
        this.table = table;
    }

    void open(View view) {
        buckets.clear();
        added.clear();
        view.scan(table, new Keys.OfNumber(0), new Keys.OfNumber(-1L), (key, row) -> {
            load(key.value(), row);
            return true;
        });
    }

    /** After the time for retries, other content makes an id a new call, so the fingerprint is part of the hash. */
    void add(RequestId id, long executedMillis, long nowMillis) {
        added.add(hash(id, isRecent(executedMillis, nowMillis) ? 0 : id.fingerprint()));
        addedMillis = executedMillis;
    }

    /** An id that the caller chose may be used again after the time for retries. */
    boolean contains(RequestId id, long nowMillis) {
        long bare = hash(id, 0);
        long withContent = hash(id, id.fingerprint());
        for (Bucket bucket : buckets) {
            if ((id.generated() || isRecent(bucket.lastMillis, nowMillis))
                    && (bucket.hashes.contains(bare) || bucket.hashes.contains(withContent))) {
                return true;
            }
        }
        return false;
    }

    boolean hasHash(long hash) {
        return buckets.stream().anyMatch(bucket -> bucket.hashes.contains(hash));
    }

    /** Stores a row under the next number. Only for a table that {@link #add} never writes to. */
    void append(Tx tx, ExecutedRequestsRow row) {
        long number = buckets.isEmpty() ? 1 : buckets.getLast().lastIndex + 1;
        tx.put(table, new Keys.OfNumber(number), row);
        load(number, row);
    }

    boolean isFull() {
        return size() > SIZE_MAX;
    }

    /** Stores what the entry has added, and deletes the buckets that are due. */
    void end(Tx tx, long index, long nowMillis) {
        if (!added.isEmpty()) {
            ExecutedRequestsRow row = new ExecutedRequestsRow(addedMillis, added);
            tx.insert(table, new Keys.OfNumber(index), row);
            load(index, row);
            added.clear();
        }
        while (!buckets.isEmpty() && isDue(buckets.getFirst(), nowMillis)) {
            Bucket oldest = buckets.removeFirst();
            tx.deleteRange(table, new Keys.OfNumber(oldest.firstIndex), new Keys.OfNumber(oldest.lastIndex + 1));
        }
    }

    private boolean isDue(Bucket bucket, long nowMillis) {
        return bucket.lastMillis < nowMillis - KEPT_MILLIS
                || (!isRecent(bucket.lastMillis, nowMillis) && size() > OLD_MAX);
    }

    private int size() {
        int size = 0;
        for (Bucket bucket : buckets) {
            size += bucket.hashes.size();
        }
        return size;
    }

    private void load(long index, ExecutedRequestsRow row) {
        if (buckets.isEmpty() || buckets.getLast().lastMillis / BUCKET_MILLIS != row.millis() / BUCKET_MILLIS) {
            buckets.addLast(new Bucket());
            buckets.getLast().firstIndex = index;
        }
        Bucket newest = buckets.getLast();
        newest.lastIndex = index;
        newest.lastMillis = Math.max(newest.lastMillis, row.millis()); // inherited rows come in any order
        row.hashes().forEach(newest.hashes::add);
    }

    private static boolean isRecent(long millis, long nowMillis) {
        return millis >= nowMillis - Limits.REPLY_KEPT_MILLIS;
    }

    private static long hash(RequestId id, long fingerprint) {
        return Hashes.mix(Hashes.mix(Hashes.mix(id.client()) + id.call()) + fingerprint) | 1;
    }
}
