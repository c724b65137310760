package io.sluice.node.storage;

import io.sluice.node.state.Table;
import io.sluice.node.state.View;
import io.sluice.node.storage.buffer.LayerEntry;
import io.sluice.node.storage.buffer.LayerIterator;
import io.sluice.node.storage.buffer.RowIterator;
import io.sluice.node.storage.buffer.WriteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** All rows of a tablet as they were between two entries: a copy of the write buffer over the layers below it. */
final class SnapshotView implements View, AutoCloseable {
    private final WriteBuffer above;
    private final @Nullable WriteBuffer frozen;
    private final Disk.DiskSnapshot disk;

    SnapshotView(WriteBuffer above, @Nullable WriteBuffer frozen, Disk.DiskSnapshot disk) {
        this.above = above;
        this.frozen = frozen;
        this.disk = disk;
    }

    @Override
    public <K extends Comparable<K>, V> Optional<V> get(Table<K, V> table, K key) {
        LayerEntry<V> entry = above.of(table).find(key);
        if (entry == null && frozen != null) {
            entry = frozen.of(table).find(key);
        }
        return entry != null ? Optional.ofNullable(entry.row()) : disk.get(table, key);
    }

    @Override
    public <K extends Comparable<K>, V> void scan(Table<K, V> table, K from, K to, Visitor<K, V> visitor) {
        if (from.compareTo(to) >= 0) {
            return;
        }
        RowIterator<K, V> below = disk.iterator(table, from, to);
        if (frozen != null) {
            below = new LayerIterator<>(frozen.of(table), from, to, below);
        }
        try (RowIterator<K, V> rows = new LayerIterator<>(above.of(table), from, to, below)) {
            rows.visit(visitor);
        }
    }

    @Override
    public void close() {
        disk.close();
    }
}
