package io.sluice.node.worker.handler;

import com.google.common.hash.Hashing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/** What a pipe remembers of the messages or records whose calls have failed. It decides nothing. Not thread-safe. */
final class FailedItems {
    private static final int KEPT_MAX = 10_000;

    // Both by a hash of the id; what has changed last comes last.
    private final SequencedMap<Long, Item> items = new LinkedHashMap<>();
    private final SequencedMap<Long, Integer> searches = new LinkedHashMap<>();

    /**
     * The past of one item.
     *
     * @param batchMax the size of the largest batch that it may be in
     * @param status with which it has last failed by itself
     * @param bad whether the handler has failed it with that status, and taken others
     * @param search the id of the first batch in which it has failed, until it has failed by itself
     */
    record Item(
            int batchMax,
            int status,
            boolean bad,
            Optional<String> search,
            boolean foundBySearch,
            long refusedForNanos,
            OptionalLong lastRefusedNanos) {

        static final Item NEW = new Item(Integer.MAX_VALUE, 0, false, Optional.empty(), false, 0, OptionalLong.empty());

        /** The most that the time between two refusals counts: the pipe may have been paused, or the handler away. */
        private static final long GAP_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

        Item limitedTo(int items, Optional<String> inSearch) {
            return new Item(items, status, bad, inSearch, foundBySearch, refusedForNanos, lastRefusedNanos);
        }

        /** One that now fails in another way is no longer known to be bad. */
        Item failedWith(int newStatus, boolean found) {
            boolean stillBad = bad && status == newStatus;
            return new Item(
                    batchMax,
                    newStatus,
                    stillBad,
                    Optional.empty(),
                    foundBySearch || found,
                    refusedForNanos,
                    lastRefusedNanos);
        }

        Item takenForBad() {
            return new Item(batchMax, status, true, search, foundBySearch, refusedForNanos, lastRefusedNanos);
        }

        /** It is then sent alone. */
        Item refusedAt(long nowNanos) {
            long nanos = refusedForNanos + Math.min(GAP_NANOS_MAX, nowNanos - lastRefusedNanos.orElse(nowNanos));
            return new Item(1, status, bad, search, foundBySearch, nanos, OptionalLong.of(nowNanos));
        }
    }

    Item item(String id) {
        return items.isEmpty() ? Item.NEW : items.getOrDefault(hash(id), Item.NEW);
    }

    /** How many more items of a batch that has failed as a whole can fail alone before that is no longer rare. */
    int failuresExpectedIn(String search) {
        return searches.getOrDefault(hash(search), 0);
    }

    /** How many of the first items of a batch may be sent together; at least one. */
    int sendable(List<String> batch) {
        int max = batch.size();
        for (int count = 0; count < max; count++) {
            max = Math.min(max, Math.max(count, item(batch.get(count)).batchMax()));
        }
        return max;
    }

    void store(Map<String, Item> changedItems, Map<String, Integer> changedSearches) {
        changedItems.forEach((id, item) -> store(items, id, item, Item.NEW));
        changedSearches.forEach((id, expected) -> store(searches, id, expected, 0));
    }

    private static <V> void store(SequencedMap<Long, V> kept, String id, V value, V forgotten) {
        if (value.equals(forgotten)) {
            kept.remove(hash(id));
        } else {
            kept.putLast(hash(id), value);
        }
        if (kept.size() > KEPT_MAX) {
            kept.pollFirstEntry();
        }
    }

    private static long hash(String id) {
        return Hashing.farmHashFingerprint64().hashUnencodedChars(id).asLong();
    }
}
