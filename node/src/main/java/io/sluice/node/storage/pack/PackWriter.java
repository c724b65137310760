package io.sluice.node.storage.pack;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.sluice.node.state.Table;
import io.sluice.node.storage.buffer.KeyRange;
import io.sluice.node.storage.buffer.Layer;
import io.sluice.node.storage.buffer.LayerEntry;
import io.sluice.node.storage.rocks.TableLocation;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Adds the changes of a write buffer to a packed table to a batch. Changes and packs are both sorted by key, so it
 * merges them in one pass. New rows between packs, such as those at the end of a queue, become new packs. If rows of a
 * pack are deleted, only its index is rewritten. A pack itself is rewritten only if rows are added within it or too few
 * of its rows are live.
 */
public final class PackWriter<K extends Comparable<K>, V> implements AutoCloseable {
    /** A pack is rewritten if at most one in this many of its bytes is live. */
    private static final int WASTE_PARTS = 4;

    /** Packs with fewer bytes are not rewritten to save space. */
    private static final int WASTE_BYTES_MIN = 4 << 10;

    private final Packs packs;
    private final TableLocation location;
    private final Table<K, V> table;
    private final WriteBatch batch;
    private final Layer<K, V> layer;
    private final Packing packing;
    private final ReadOptions reads = new ReadOptions();
    /** Changes after the current {@link #change}. */
    private final Iterator<Map.Entry<K, LayerEntry<V>>> slots;

    private final PackIndexIterator indexes;
    private byte @Nullable [] key;
    private @Nullable LayerEntry<V> change;

    public PackWriter(Packs packs, TableLocation location, WriteBatch batch, Layer<K, V> layer) {
        this.packs = packs;
        this.location = location;
        this.table = layer.table();
        this.batch = batch;
        this.layer = layer;
        this.packing = new Packing(location, batch);
        this.slots = layer.slots().iterator();
        this.indexes = packs.indexes(location, new ReadOptions());
    }

    public void write() throws RocksDBException {
        for (KeyRange<K> range : layer.cleared()) {
            clear(table.keys().encode(range.from()), table.keys().encode(range.to()));
        }
        step();
        if (key != null) {
            indexes.seek(key);
        }
        while (key != null) {
            indexes.advance(key);
            byte[] at = indexes.at();
            if (at == null) {
                putBefore(null);
                continue;
            }
            PackIndex living = living();
            if (living.isEmpty()) {
                indexes.next();
            } else if (isBefore(key, living.first())) {
                putBefore(living.first());
            } else {
                changeWithin(at, living);
            }
        }
    }

    @Override
    public void close() {
        indexes.close();
        reads.close();
    }

    /** Moves to the next change. */
    private void step() {
        if (slots.hasNext()) {
            Map.Entry<K, LayerEntry<V>> next = slots.next();
            key = table.keys().encode(next.getKey());
            change = next.getValue();
        } else {
            key = null;
            change = null;
        }
    }

    /** The encoded row of the current change; null if it is a deletion. */
    private @Nullable ByteString come() {
        V row = change == null ? null : change.row();
        return row == null ? null : UnsafeByteOperations.unsafeWrap(table.rows().encode(row));
    }

    /** The current pack index without the rows in cleared ranges. */
    private PackIndex living() {
        return layer.clearedCount() == 0
                ? indexes.index()
                : indexes.index().keep(own -> layer.spanOver(table.keys().decode(own)) == null);
    }

    /** Deletes a range: the packs within it by range tombstones, rows of packs that overlap its ends by new indexes. */
    private void clear(byte[] from, byte[] to) throws RocksDBException {
        indexes.seek(from);
        byte[] at = indexes.at();
        byte[] begin = from;
        if (at != null && isBefore(indexes.index().first(), from)) {
            write(at, living());
            // The range starts right after the key of this pack.
            begin = Arrays.copyOf(at, at.length + 1);
        }
        if (!isBefore(begin, to)) {
            return;
        }
        batch.deleteRange(location.family(), location.at(begin), location.at(to));
        batch.deleteRange(location.family(), location.packAt(begin), location.packAt(to));
        indexes.seek(to);
        at = indexes.at();
        if (at != null && isBefore(indexes.index().first(), to)) {
            write(at, living());
        }
    }

    /**
     * Packs the new rows before a key, or all remaining ones if it is null. There are no existing rows to delete there.
     */
    private void putBefore(byte @Nullable [] end) throws RocksDBException {
        while (key != null && (end == null || isBefore(key, end))) {
            ByteString come = come();
            if (come != null) {
                packing.add(key, come);
            }
            step();
        }
        packing.end();
    }

    /** Applies the changes up to the key of a pack that has a live row at or before the first of them. */
    private void changeWithin(byte[] at, PackIndex living) throws RocksDBException {
        Set<byte[]> changed = new TreeSet<>(Arrays::compareUnsigned);
        NavigableMap<byte[], ByteString> rows = new TreeMap<>(Arrays::compareUnsigned);
        while (key != null && !isBefore(at, key)) {
            changed.add(key);
            ByteString come = come();
            if (come != null) {
                rows.put(key, come);
            }
            step();
        }
        PackIndex left = living.keep(own -> !changed.contains(own));
        if (rows.isEmpty() && (left.isEmpty() || !isWaste(left))) {
            if (left.keys().size() < living.keys().size()) {
                write(at, left);
            }
            return;
        }
        if (!left.isEmpty()) {
            Pack old = packs.get(location, at, reads);
            for (int i = 0; i < left.keys().size(); i++) {
                byte[] own = left.keys().get(i);
                rows.put(own, old.required(own));
            }
        }
        remove(at);
        for (Map.Entry<byte[], ByteString> row : rows.entrySet()) {
            packing.add(row.getKey(), row.getValue());
        }
        packing.end();
    }

    private static boolean isWaste(PackIndex left) {
        return left.packedBytes() >= WASTE_BYTES_MIN && left.livingBytes() <= left.packedBytes() / WASTE_PARTS;
    }

    /** Writes the index of a pack, or deletes the pack if no row is live. */
    private void write(byte[] at, PackIndex living) throws RocksDBException {
        if (living.isEmpty()) {
            remove(at);
        } else {
            batch.put(location.family(), location.at(at), living.encode(at));
        }
    }

    private void remove(byte[] at) throws RocksDBException {
        batch.delete(location.family(), location.at(at));
        batch.delete(location.family(), location.packAt(at));
    }

    private static boolean isBefore(byte[] one, byte[] other) {
        return Arrays.compareUnsigned(one, other) < 0;
    }
}
