package io.sluice.node.storage;

import io.sluice.node.state.Table;
import io.sluice.node.storage.buffer.Layer;
import io.sluice.node.storage.buffer.LayerEntry;
import io.sluice.node.storage.buffer.LayerIterator;
import io.sluice.node.storage.buffer.RowCache;
import io.sluice.node.storage.buffer.RowIterator;
import io.sluice.node.storage.buffer.WriteBuffer;
import io.sluice.node.storage.pack.PackCache;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Everything below the active write buffer: the frozen write buffer, if there is one, over the disk. Its rows change
 * only when another write buffer is frozen. Writing the frozen buffer to disk in the background does not change any
 * result.
 */
final class DiskLayer {
    private final Disk disk;
    private final RowCache clean;
    private final PackCache ahead;
    private volatile @Nullable WriteBuffer frozen;

    DiskLayer(Disk disk, List<Table<?, ?>> tables) {
        this.disk = disk;
        this.clean = new RowCache(tables);
        this.ahead = new PackCache(tables);
    }

    /** Reads a row without caching it. For concurrent reads. */
    <K extends Comparable<K>, V> Optional<V> read(Table<K, V> table, K key) {
        LayerEntry<V> known = clean.find(table, key);
        return known != null ? Optional.ofNullable(known.row()) : find(table, key);
    }

    /** Whether the frozen write buffer has the row or its deletion. */
    <K extends Comparable<K>, V> boolean isFrozen(Table<K, V> table, K key) {
        WriteBuffer buffer = frozen;
        return buffer != null && buffer.of(table).find(key) != null;
    }

    /** Reads a row and caches it. Only while applying an entry. */
    <K extends Comparable<K>, V> Optional<V> get(Table<K, V> table, K key) {
        LayerEntry<V> known = clean.find(table, key);
        if (known != null) {
            return Optional.ofNullable(known.row());
        }
        Optional<V> row = find(table, key);
        clean.learn(table, key, row);
        return row;
    }

    <K extends Comparable<K>, V> RowIterator<K, V> iterator(Table<K, V> table, K from, K to) {
        // Read before the disk: once it is null, the disk has all its rows.
        WriteBuffer above = frozen;
        RowIterator<K, V> rows = disk.iterator(table, from, to);
        return above == null ? rows : new LayerIterator<>(above.of(table), from, to, rows);
    }

    /** Creates a snapshot with a copy of the active write buffer on top. Only between entries. */
    SnapshotView snapshot(WriteBuffer copy) {
        // Read before the disk, as above.
        WriteBuffer above = frozen;
        return new SnapshotView(copy, above, disk.snapshot());
    }

    /**
     * Freezes a write buffer that contains whole entries. The previous one must already be on disk. Only while applying
     * an entry.
     */
    void freeze(WriteBuffer buffer) {
        clean.cover(buffer);
        ahead.cover(buffer);
        frozen = buffer;
    }

    /** Discards the frozen write buffer after the disk has all its rows. */
    void written() {
        frozen = null;
    }

    /** Approximate heap size in bytes of the frozen write buffer. */
    long frozenBytes() {
        WriteBuffer buffer = frozen;
        return buffer == null ? 0 : buffer.bytes();
    }

    private <K extends Comparable<K>, V> Optional<V> find(Table<K, V> table, K key) {
        PackCache.TablePacks<K, V> entries = ahead.of(table);
        Optional<V> known = entries == null ? Optional.empty() : entries.find(key);
        if (known.isPresent()) {
            return known;
        }
        // Read before the disk, as above.
        WriteBuffer buffer = frozen;
        Layer<K, V> above = buffer == null ? null : buffer.of(table);
        LayerEntry<V> entry = above == null ? null : above.find(key);
        if (entry != null) {
            return Optional.ofNullable(entry.row());
        }
        return entries == null
                ? disk.get(table, key)
                : disk.pack(table, key).flatMap(pack -> entries.keep(pack, above, key));
    }
}
