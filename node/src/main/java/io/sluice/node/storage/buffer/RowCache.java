package io.sluice.node.storage.buffer;

import io.sluice.node.state.Table;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Caches rows that entries have read from disk, so that settings and counters needed by every command are not decoded
 * each time. Reflects the state below the active write buffer. Changed only while an entry is applied.
 */
public final class RowCache {
    /** Maximum number of rows cached for a table; if it is reached, all are evicted. */
    static final int ROWS_MAX = 1024;

    /** Maximum heap size in bytes of a cached row. */
    static final int ROW_BYTES_MAX = 1024;

    private final @Nullable Map<?, ?>[] byTable = new Map<?, ?>[WriteBuffer.TABLE_NUMBERS];

    public RowCache(List<Table<?, ?>> tables) {
        for (Table<?, ?> table : tables) {
            // Rows of packed tables are large and read only once or twice; PackCache covers them.
            if (!table.id().isPacked()) {
                byTable[table.id().number()] = new HashMap<>();
            }
        }
    }

    /** Returns what is known about a key: a row or its absence; null if nothing is known. */
    public <K extends Comparable<K>, V> @Nullable LayerEntry<V> find(Table<K, V> table, K key) {
        Map<K, LayerEntry<V>> rows = of(table);
        return rows == null ? null : rows.get(key);
    }

    public <K extends Comparable<K>, V> void learn(Table<K, V> table, K key, Optional<V> row) {
        Map<K, LayerEntry<V>> rows = of(table);
        LayerEntry<V> entry = new LayerEntry<>(row.orElse(null), false);
        if (rows == null || isHeavy(table, entry)) {
            return;
        }
        if (rows.size() >= ROWS_MAX) {
            rows.clear();
        }
        rows.put(key, entry);
    }

    /** Takes over the changes of a write buffer. Call it when the buffer is frozen. */
    public void cover(WriteBuffer buffer) {
        for (Layer<?, ?> layer : buffer.layers()) {
            cover(layer);
        }
    }

    private <K extends Comparable<K>, V> void cover(Layer<K, V> layer) {
        Table<K, V> table = layer.table();
        Map<K, LayerEntry<V>> rows = of(table);
        if (rows == null || rows.isEmpty() || layer.isEmpty()) {
            return;
        }
        rows.replaceAll((key, known) -> {
            LayerEntry<V> entry = layer.find(key);
            return entry != null ? entry : known;
        });
        rows.values().removeIf(entry -> isHeavy(table, entry));
    }

    private static <V> boolean isHeavy(Table<?, V> table, LayerEntry<V> entry) {
        V row = entry.row();
        return row != null && table.rows().weight(row) > ROW_BYTES_MAX;
    }

    @SuppressWarnings("unchecked")
    private <K extends Comparable<K>, V> @Nullable Map<K, LayerEntry<V>> of(Table<K, V> table) {
        return (Map<K, LayerEntry<V>>) byTable[table.id().number()];
    }
}
