package io.sluice.node.worker.handler;

import com.google.common.hash.Hashing;
import io.sluice.node.worker.handler.RequestFormat.ItemKey;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** What a pipe remembers of the messages or records whose calls have failed. Not thread-safe. */
final class FailedItems {
    private static final int KEPT_MAX = 10_000;

    /** An item that is refused for so long is itself the cause, and no overload. */
    private static final Duration GRACE = Duration.ofMinutes(15);

    /** The most that the time between two refusals counts: the pipe may have been paused, or the handler away. */
    private static final Duration GAP_MAX = Duration.ofMinutes(5);

    /** By a hash of the id; those that have failed last come last. */
    private final Map<Long, Item> items = new LinkedHashMap<>();

    /** For the bad items of a batch that has failed as a whole. */
    private static final class Search {
        /** How many more can fail alone before that is no longer rare. */
        private int expected;

        Search(int items) {
            this.expected = (int) Math.ceil(items * AttemptBudget.LOW_RATE);
        }
    }

    private static final class Item {
        private int batchMax = Integer.MAX_VALUE;
        private boolean bad;
        private int status;
        private boolean foundBySearch;

        /** Of the first batch in which it has failed, until it has failed alone. */
        private @Nullable Search search;

        private long refusedForNanos;
        private OptionalLong lastRefusedNanos = OptionalLong.empty();
    }

    /** How many of the first items of a batch may be sent together; at least one. */
    int sendable(List<ItemKey> batch) {
        if (items.isEmpty()) {
            return batch.size();
        }
        int max = batch.size();
        for (int count = 0; count < max; count++) {
            int own = find(batch.get(count).id()).map(item -> item.batchMax).orElse(max);
            max = Math.min(max, Math.max(count, own));
        }
        return max;
    }

    /** The items of a batch that has failed as a whole are sent in batches of half its size, until one fails alone. */
    void halve(List<ItemKey> batch) {
        Search search = new Search(batch.size());
        for (ItemKey key : batch) {
            Item item = note(key.id());
            if (item.batchMax == Integer.MAX_VALUE && batch.size() > 1) {
                item.search = search;
            }
            item.batchMax = (batch.size() + 1) / 2;
        }
    }

    /**
     * The item has failed alone, or was listed. One that now fails in another way is no longer known to be bad.
     *
     * @return false if a search was bound to find it. Searches end together, and would look like an outage.
     */
    boolean failedWith(String id, int status) {
        Item item = note(id);
        item.bad &= item.status == status;
        item.status = status;
        Search search = item.search;
        item.search = null;
        boolean expected = search != null && --search.expected >= 0;
        item.foundBySearch |= expected;
        return !expected;
    }

    /** The handler has failed this item, and taken others. */
    void markBad(String id) {
        note(id).bad = true;
    }

    /** Whether this status is what the item is known for. */
    boolean isBad(String id, int status) {
        return find(id).filter(item -> item.bad && item.status == status).isPresent();
    }

    /** Has the item sent alone. Returns for how long it has been refused; empty if that is too long for an overload. */
    Optional<Duration> refused(String id, long nowNanos) {
        Item item = note(id);
        item.batchMax = 1;
        item.refusedForNanos += Math.min(GAP_MAX.toNanos(), nowNanos - item.lastRefusedNanos.orElse(nowNanos));
        item.lastRefusedNanos = OptionalLong.of(nowNanos);
        return Optional.of(Duration.ofNanos(item.refusedForNanos)).filter(time -> time.compareTo(GRACE) < 0);
    }

    boolean hasFailed(String id) {
        return find(id).isPresent();
    }

    /** Returns whether a search had blamed it, which has now turned out wrong. */
    boolean delivered(String id) {
        Item item = items.isEmpty() ? null : items.remove(hash(id));
        return item != null && item.foundBySearch;
    }

    private Optional<Item> find(String id) {
        return Optional.ofNullable(items.get(hash(id)));
    }

    private Item note(String id) {
        Item item = Objects.requireNonNullElseGet(items.remove(hash(id)), Item::new);
        items.put(hash(id), item);
        if (items.size() > KEPT_MAX) {
            items.remove(items.keySet().iterator().next());
        }
        return item;
    }

    private static long hash(String id) {
        return Hashing.farmHashFingerprint64().hashUnencodedChars(id).asLong();
    }
}
