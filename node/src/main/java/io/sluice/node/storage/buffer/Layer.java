package io.sluice.node.storage.buffer;

import com.google.common.collect.Comparators;
import com.google.common.collect.Lists;
import io.sluice.node.state.Table;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Changes to one table in one write buffer, as typed objects: rows put, keys deleted and ranges cleared. The cleared
 * ranges are older than all entries of the layer.
 */
public final class Layer<K extends Comparable<K>, V> {
    /** Approximate heap size in bytes of a key, its entry and its place in the map. */
    static final int SLOT_BYTES = 128;

    private final Table<K, V> table;
    private final ChunkedMap<K, LayerEntry<V>> entries;

    /** By their first keys. They neither overlap nor touch. */
    private final NavigableMap<K, KeyRange<K>> cleared;

    private long bytes;

    Layer(Table<K, V> table) {
        this.table = table;
        this.entries = new ChunkedMap<>();
        this.cleared = new TreeMap<>();
    }

    private Layer(Layer<K, V> other) {
        this.table = other.table;
        this.entries = other.entries.copy(entry -> new LayerEntry<>(entry.row(), entry.fresh()));
        this.cleared = new TreeMap<>(other.cleared);
        this.bytes = other.bytes;
    }

    /** Copies the layer; the rows are shared. */
    Layer<K, V> copy() {
        return new Layer<>(this);
    }

    public Table<K, V> table() {
        return table;
    }

    /** Approximate heap size in bytes. */
    long bytes() {
        return bytes;
    }

    public Collection<KeyRange<K>> cleared() {
        return Collections.unmodifiableCollection(cleared.values());
    }

    public int clearedCount() {
        return cleared.size();
    }

    public boolean isEmpty() {
        return entries.isEmpty() && cleared.isEmpty();
    }

    /** Returns what this layer knows about a key: a row or a deletion; null if the layers below decide. */
    public @Nullable LayerEntry<V> find(K key) {
        LayerEntry<V> entry = entries.get(key);
        return entry != null || cleared.isEmpty() || spanOver(key) == null ? entry : new LayerEntry<>(null, false);
    }

    public @Nullable KeyRange<K> spanOver(K key) {
        Map.Entry<K, KeyRange<K>> before = cleared.floorEntry(key);
        return before != null && before.getValue().holds(key) ? before.getValue() : null;
    }

    /** Entries in key order. */
    Iterator<Map.Entry<K, LayerEntry<V>>> iterator(K from, K to) {
        return entries.iterator(from, to);
    }

    /** All entries in key order. */
    public Iterable<Map.Entry<K, LayerEntry<V>>> slots() {
        return entries.entries();
    }

    public void put(K key, V row, boolean neverUsed) {
        LayerEntry<V> old = entries.putIfAbsent(key, new LayerEntry<>(row, neverUsed));
        if (old == null) {
            bytes += SLOT_BYTES;
        } else {
            bytes -= weight(old);
            old.replace(row);
        }
        bytes += table.rows().weight(row);
    }

    public void delete(K key) {
        LayerEntry<V> old = entries.remove(key);
        if (old != null) {
            bytes -= SLOT_BYTES + weight(old);
        }
        // A row that exists only in this layer needs no tombstone: there is nothing below to hide.
        if (old == null || !old.fresh()) {
            entries.putIfAbsent(key, new LayerEntry<>(null, false));
            bytes += SLOT_BYTES;
        }
    }

    /** Removes the entries of a range, so that the rows below become visible again. */
    public void drop(K from, K to) {
        for (Map.Entry<K, LayerEntry<V>> dropped : Lists.newArrayList(entries.iterator(from, to))) {
            entries.remove(dropped.getKey());
            bytes -= SLOT_BYTES + weight(dropped.getValue());
        }
    }

    /** Removes the entries of a range and hides all rows below. Neighbouring ranges become one. */
    public void clear(K from, K to) {
        drop(from, to);
        Map.Entry<K, KeyRange<K>> before = cleared.floorEntry(from);
        K first = before != null && before.getValue().to().compareTo(from) >= 0 ? before.getKey() : from;
        NavigableMap<K, KeyRange<K>> joined = cleared.subMap(first, true, to, true);
        K end = joined.isEmpty()
                ? to
                : Comparators.max(to, joined.lastEntry().getValue().to());
        joined.clear();
        cleared.put(first, new KeyRange<>(first, end));
    }

    private int weight(LayerEntry<V> entry) {
        V row = entry.row();
        return row == null ? 0 : table.rows().weight(row);
    }
}
