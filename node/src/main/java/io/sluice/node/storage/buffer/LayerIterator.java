package io.sluice.node.storage.buffer;

import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/** Merges the entries of a layer with the rows below it. */
public final class LayerIterator<K extends Comparable<K>, V> implements RowIterator<K, V> {
    private final Layer<K, V> layer;
    private final Iterator<Map.Entry<K, LayerEntry<V>>> above;
    private final RowIterator<K, V> below;
    private @Nullable K aboveKey;
    private @Nullable LayerEntry<V> aboveSlot;
    private @Nullable V row;

    public LayerIterator(Layer<K, V> layer, K from, K to, RowIterator<K, V> below) {
        this.layer = layer;
        this.above = layer.iterator(from, to);
        this.below = below;
        nextAbove();
        settle();
    }

    @Override
    public boolean valid() {
        return row != null || below.valid();
    }

    @Override
    public K key() {
        return row != null && aboveKey != null ? aboveKey : below.key();
    }

    @Override
    public V row() {
        return row != null ? row : below.row();
    }

    @Override
    public void next() {
        if (row != null) {
            nextAbove();
        } else if (below.valid()) {
            below.next();
        } else {
            throw new NoSuchElementException();
        }
        settle();
    }

    @Override
    public void skipTo(K key) {
        while (aboveKey != null && aboveKey.compareTo(key) < 0) {
            nextAbove();
        }
        if (below.valid() && below.key().compareTo(key) < 0) {
            below.skipTo(key);
        }
        settle();
    }

    @Override
    public void close() {
        below.close();
    }

    /**
     * Skips deleted and hidden rows. The position is then the smaller of the two keys; the layer's row wins if they are
     * equal.
     */
    private void settle() {
        row = null;
        while (true) {
            if (below.valid()) {
                K belowKey = below.key();
                int order = aboveKey == null ? 1 : aboveKey.compareTo(belowKey);
                if (order > 0) {
                    KeyRange<K> range = layer.spanOver(belowKey);
                    if (range == null) {
                        return;
                    }
                    below.skipTo(range.to());
                    continue;
                }
                if (order == 0) {
                    below.next();
                }
            }
            if (aboveSlot == null) {
                return;
            }
            row = aboveSlot.row();
            if (row != null) {
                return;
            }
            nextAbove();
        }
    }

    private void nextAbove() {
        if (above.hasNext()) {
            Map.Entry<K, LayerEntry<V>> entry = above.next();
            aboveKey = entry.getKey();
            aboveSlot = entry.getValue();
        } else {
            aboveKey = null;
            aboveSlot = null;
        }
    }
}
