package io.sluice.node.storage.pack;

import com.google.protobuf.ByteString;
import io.sluice.node.state.Table;
import io.sluice.node.storage.buffer.Layer;
import io.sluice.node.storage.buffer.WriteBuffer;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Caches the packs that were read last. A backlog is received in sequence order, message by message, so whoever reads a
 * row needs its neighbours next. Rows are decoded on each read.
 *
 * <p>Reflects the state below the active write buffer, as {@code RowCache} does. Thread-safe, but nothing else may run
 * during {@link #cover}.
 */
public final class PackCache {
    /** Maximum number of packs cached for a table; the oldest are evicted. */
    static final int PACKS_MAX = 8;

    /** Maximum bytes of rows cached for a table. The newest pack is kept even if it is larger. */
    static final int KEPT_BYTES_MAX = 512 << 10;

    private final @Nullable TablePacks<?, ?>[] byTable = new TablePacks<?, ?>[WriteBuffer.TABLE_NUMBERS];

    public PackCache(Iterable<Table<?, ?>> tables) {
        for (Table<?, ?> table : tables) {
            if (table.id().isPacked()) {
                byTable[table.id().number()] = new TablePacks<>(table);
            }
        }
    }

    /** Cached packs of a table; null if the table is not packed. */
    public @SuppressWarnings("unchecked") <K extends Comparable<K>, V> @Nullable TablePacks<K, V> of(
            Table<K, V> table) {
        return (TablePacks<K, V>) byTable[table.id().number()];
    }

    /** Invalidates the rows that a write buffer changes. Call it when the buffer is frozen. */
    public void cover(WriteBuffer buffer) {
        for (Layer<?, ?> layer : buffer.layers()) {
            cover(layer);
        }
    }

    private <K extends Comparable<K>, V> void cover(Layer<K, V> layer) {
        TablePacks<K, V> entries = of(layer.table());
        if (entries != null) {
            entries.forget(layer);
        }
    }

    /** Cached packs of one table. */
    public static final class TablePacks<K extends Comparable<K>, V> {
        private final Table<K, V> table;
        private final Deque<Kept> packs = new ArrayDeque<>();
        private long bytes;

        private TablePacks(Table<K, V> table) {
            this.table = table;
        }

        /** Returns the row of a key if it is cached. An empty result does not mean that there is no row. */
        public synchronized Optional<V> find(K key) {
            if (packs.isEmpty()) {
                return Optional.empty();
            }
            byte[] own = table.keys().encode(key);
            for (Kept kept : packs) {
                int place = kept.pack.keys().find(own);
                if (place >= 0 && !kept.stale.get(place)) {
                    return Optional.of(decode(kept.pack.rows().get(place)));
                }
            }
            return Optional.empty();
        }

        /** Caches a pack without the rows that the layer above it changes; returns the row of a key in the pack. */
        public Optional<V> keep(Pack pack, @Nullable Layer<K, V> above, K key) {
            Kept kept = new Kept(pack);
            if (above != null) {
                forget(kept, above);
            }
            keep(kept);
            return Optional.of(decode(pack.required(table.keys().encode(key))));
        }

        private synchronized void keep(Kept kept) {
            packs.addFirst(kept);
            bytes += kept.bytes;
            while (packs.size() > 1 && (packs.size() > PACKS_MAX || bytes > KEPT_BYTES_MAX)) {
                bytes -= packs.removeLast().bytes;
            }
        }

        private synchronized void forget(Layer<K, V> layer) {
            packs.forEach(kept -> forget(kept, layer));
        }

        private void forget(Kept kept, Layer<K, V> layer) {
            if (layer.isEmpty()) {
                return;
            }
            for (int i = 0; i < kept.pack.keys().size(); i++) {
                if (layer.find(table.keys().decode(kept.pack.keys().get(i))) != null) {
                    kept.stale.set(i);
                }
            }
        }

        private V decode(ByteString row) {
            return table.rows().decode(row.toByteArray());
        }
    }

    /** A pack and the rows in it that are no longer valid. */
    private static final class Kept {
        private final Pack pack;
        private final BitSet stale = new BitSet();
        private final long bytes;

        private Kept(Pack pack) {
            this.pack = pack;
            this.bytes = pack.rows().stream().mapToLong(ByteString::size).sum();
        }
    }
}
