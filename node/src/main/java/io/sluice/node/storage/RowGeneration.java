package io.sluice.node.storage;

import io.sluice.node.model.Bytes;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import io.sluice.node.state.Tx;
import io.sluice.node.storage.buffer.Layer;
import io.sluice.node.storage.buffer.LayerEntry;
import io.sluice.node.storage.buffer.LayerIterator;
import io.sluice.node.storage.buffer.RowIterator;
import io.sluice.node.storage.buffer.WriteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** All rows of a tablet as long as one write buffer is active: that buffer over the layers below. */
final class RowGeneration implements Tx {
    /** Maximum number of rows below the write buffer for which a range is deleted key by key. */
    static final int POINT_DELETES_MAX = 256;

    private final DiskLayer disk;
    private final WriteBuffer active;
    private final boolean forEntries;

    /** An instance for entries can change rows and caches what it reads; others are for concurrent reads. */
    RowGeneration(DiskLayer disk, WriteBuffer active, boolean forEntries) {
        this.disk = disk;
        this.active = active;
        this.forEntries = forEntries;
    }

    @Override
    public <K extends Comparable<K>, V> Optional<V> get(Table<K, V> table, K key) {
        LayerEntry<V> entry = active.of(table).find(key);
        if (entry != null) {
            return Optional.ofNullable(entry.row());
        }
        return forEntries ? disk.get(table, key) : disk.read(table, key);
    }

    @Override
    public <K extends Comparable<K>, V> void scan(Table<K, V> table, K from, K to, Visitor<K, V> visitor) {
        if (from.compareTo(to) >= 0) {
            return;
        }
        try (RowIterator<K, V> rows = new LayerIterator<>(active.of(table), from, to, disk.iterator(table, from, to))) {
            rows.visit(visitor);
        }
    }

    @Override
    public <K extends Comparable<K>, V> void put(Table<K, V> table, K key, V row) {
        active.of(table).put(key, row, false);
    }

    @Override
    @SuppressWarnings("unchecked") // the rows of that table are bytes
    public <K extends Comparable<K>, V> void insert(Table<K, V> table, K key, V row) {
        V kept = table.id() == TableId.SHARD_PAYLOADS ? (V) active.keepPayload((Keys.InLine) key, (Bytes) row) : row;
        active.of(table).put(key, kept, true);
    }

    @Override
    public <K extends Comparable<K>, V> void delete(Table<K, V> table, K key) {
        active.of(table).delete(key);
    }

    @Override
    public <K extends Comparable<K>, V> void deleteRange(Table<K, V> table, K from, K to) {
        Layer<K, V> layer = active.of(table);
        if (from.compareTo(to) >= 0) {
            return;
        }
        // A cleared range slows reads until RocksDB has compacted it away, which is not worth it for a few rows.
        List<K> keys = new ArrayList<>();
        try (RowIterator<K, V> rows = disk.iterator(table, from, to)) {
            while (rows.valid() && keys.size() <= POINT_DELETES_MAX) {
                keys.add(rows.key());
                rows.next();
            }
        }
        if (keys.size() > POINT_DELETES_MAX) {
            layer.clear(from, to);
        } else {
            layer.drop(from, to);
            keys.forEach(layer::delete);
        }
    }
}
