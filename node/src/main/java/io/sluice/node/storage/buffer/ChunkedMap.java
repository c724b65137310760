package io.sluice.node.storage.buffer;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A sorted map in chunks, like the leaves of a B-tree. A search looks first where the last one ended. Queues and
 * journals use consecutive keys, which then take two comparisons instead of the fifteen of a {@code TreeMap}.
 *
 * <p>Any number of threads may read while none writes.
 */
final class ChunkedMap<K extends Comparable<K>, V> {
    private static final int SLOT_BITS = 7;

    /** Less than the slots that a position can name, so that it can also name the end of a chunk. */
    static final int CHUNK_MAX = 64;

    /** In key order; none is empty. */
    private final List<List<Map.Entry<K, V>>> chunks = new ArrayList<>();

    /** The position at which the last search ended. Only a hint: readers race for it. */
    private int finger;

    private int changes;

    boolean isEmpty() {
        return chunks.isEmpty();
    }

    @Nullable
    V get(K key) {
        int position = search(key);
        return position < 0 ? null : at(position).getValue();
    }

    /** Returns the value that the key already has; null if it is new. */
    @Nullable
    V putIfAbsent(K key, V value) {
        int position = search(key);
        if (position >= 0) {
            return at(position).getValue();
        }
        if (chunks.isEmpty()) {
            chunks.add(new ArrayList<>());
        }
        int index = chunkOf(~position);
        List<Map.Entry<K, V>> chunk = chunks.get(index);
        chunk.add(slotOf(~position), Map.entry(key, value));
        if (chunk.size() > CHUNK_MAX) {
            List<Map.Entry<K, V>> upper = chunk.subList(CHUNK_MAX / 2, chunk.size());
            chunks.add(index + 1, new ArrayList<>(upper));
            upper.clear();
        }
        changes++;
        return null;
    }

    @Nullable
    V remove(K key) {
        int position = search(key);
        if (position < 0) {
            return null;
        }
        int index = chunkOf(position);
        V removed = chunks.get(index).remove(slotOf(position)).getValue();
        if (chunks.get(index).isEmpty()) {
            chunks.remove(index);
        } else {
            mergeIfSmall(index);
            mergeIfSmall(index - 1);
        }
        changes++;
        return removed;
    }

    /** All entries in key order. */
    Iterable<Map.Entry<K, V>> entries() {
        return Iterables.concat(chunks);
    }

    /** The entries from one key on and below another. Adding or removing a key makes the iterator fail. */
    Iterator<Map.Entry<K, V>> iterator(K from, K to) {
        int position = search(from);
        int first = position < 0 ? ~position : position;
        return new AbstractIterator<>() {
            private final int expectedChanges = changes;
            private int index = chunkOf(first);
            private int slot = slotOf(first);

            @Override
            protected Map.@Nullable Entry<K, V> computeNext() {
                if (changes != expectedChanges) {
                    throw new ConcurrentModificationException();
                }
                if (index < chunks.size() && slot == chunks.get(index).size()) {
                    index++;
                    slot = 0;
                }
                if (index == chunks.size()) {
                    return endOfData();
                }
                Map.Entry<K, V> entry = chunks.get(index).get(slot++);
                return entry.getKey().compareTo(to) < 0 ? entry : endOfData();
            }
        };
    }

    /** A map with the same keys and with copies of the values. */
    ChunkedMap<K, V> copy(UnaryOperator<V> copyValue) {
        ChunkedMap<K, V> copy = new ChunkedMap<>();
        for (List<Map.Entry<K, V>> chunk : chunks) {
            List<Map.Entry<K, V>> copied = new ArrayList<>(chunk);
            copied.replaceAll(entry -> Map.entry(entry.getKey(), copyValue.apply(entry.getValue())));
            copy.chunks.add(copied);
        }
        return copy;
    }

    /** Keeps scattered removals from leaving a chunk for each key. */
    private void mergeIfSmall(int index) {
        if (index >= 0
                && index + 1 < chunks.size()
                && chunks.get(index).size() + chunks.get(index + 1).size() <= CHUNK_MAX / 2) {
            chunks.get(index).addAll(chunks.remove(index + 1));
        }
    }

    /** The position of a key; if it is absent, the complement of the position at which it belongs. */
    private int search(K key) {
        int position = chunks.isEmpty() ? ~0 : searchFrom(finger, key);
        finger = position < 0 ? ~position : position;
        return position;
    }

    private int searchFrom(int hint, K key) {
        int index = chunkOf(hint);
        int slot = slotOf(hint);
        if (index >= chunks.size() || slot >= chunks.get(index).size()) {
            return searchAll(key);
        }
        int order = key.compareTo(at(hint).getKey());
        if (order <= 0) {
            return order == 0 ? hint : searchAll(key);
        }
        int next = slot + 1 < chunks.get(index).size() ? hint + 1 : position(index + 1, 0);
        order = chunkOf(next) == chunks.size() ? -1 : key.compareTo(at(next).getKey());
        if (order <= 0) {
            return order == 0 ? next : ~(hint + 1);
        }
        return searchAll(key);
    }

    private int searchAll(K key) {
        int low = 0;
        int high = chunks.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (chunks.get(middle).get(0).getKey().compareTo(key) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        int slot = Collections.binarySearch(Lists.transform(chunks.get(low), Map.Entry::getKey), key);
        return slot < 0 ? ~position(low, ~slot) : position(low, slot);
    }

    private Map.Entry<K, V> at(int position) {
        return chunks.get(chunkOf(position)).get(slotOf(position));
    }

    private static int position(int chunk, int slot) {
        return (chunk << SLOT_BITS) | slot;
    }

    private static int chunkOf(int position) {
        return position >>> SLOT_BITS;
    }

    private static int slotOf(int position) {
        return position & ((1 << SLOT_BITS) - 1);
    }
}
