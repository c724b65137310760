package io.sluice.node.storage.pack;

import io.sluice.node.state.Table;
import io.sluice.node.storage.buffer.RowIterator;
import io.sluice.node.storage.file.StoreFailure;
import io.sluice.node.storage.rocks.TableLocation;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;

/**
 * Iterates over the rows of a packed table as they were at one moment. Reading only keys does not read any pack. Holds
 * native memory until it is closed.
 */
public final class PackIterator<K extends Comparable<K>, V> implements RowIterator<K, V> {
    private final Packs packs;
    private final TableLocation location;
    private final Table<K, V> table;
    private final byte[] end;
    private final Supplier<ReadOptions> moment;
    private final Runnable release;
    private final PackIndexIterator indexes;
    /** Position of the row in the pack index. */
    private int row;

    private byte @Nullable [] keyBytes;
    private @Nullable K key;
    private @Nullable Pack pack;

    /**
     * Starts at the first row at or after a key.
     *
     * @param moment creates options that read the iterator's snapshot
     * @param release called on close, also if the constructor fails
     */
    public PackIterator(
            Packs packs,
            TableLocation location,
            Table<K, V> table,
            K from,
            K to,
            Supplier<ReadOptions> moment,
            Runnable release) {
        this.packs = packs;
        this.location = location;
        this.table = table;
        this.end = table.keys().encode(to);
        this.moment = moment;
        this.release = release;
        this.indexes = packs.indexes(location, moment.get());
        try {
            byte[] first = table.keys().encode(from);
            indexes.seek(first);
            settle(first);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    @Override
    public boolean valid() {
        return keyBytes != null;
    }

    @Override
    public K key() {
        if (key == null) {
            key = table.keys().decode(current());
        }
        return key;
    }

    @Override
    public V row() {
        return table.rows().decode(pack().required(current()).toByteArray());
    }

    @Override
    public void next() {
        row++;
        settle();
    }

    @Override
    public void skipTo(K to) {
        byte[] wanted = table.keys().encode(to);
        if (indexes.advance(wanted)) {
            pack = null;
        }
        settle(wanted);
    }

    @Override
    public void close() {
        indexes.close();
        release.run();
    }

    private byte[] current() {
        if (keyBytes == null) {
            throw new IllegalStateException("walked past the end");
        }
        return keyBytes;
    }

    private Pack pack() {
        byte[] at = indexes.at();
        if (pack == null && at != null) {
            try (ReadOptions reads = moment.get()) {
                pack = packs.get(location, at, reads);
            } catch (RocksDBException e) {
                throw new StoreFailure("cannot scan table " + table.id(), e);
            }
        }
        if (pack == null) {
            throw new IllegalStateException("walked past the end");
        }
        return pack;
    }

    /** Moves to the first row at or after a key, in this pack or the next. */
    private void settle(byte[] wanted) {
        row = indexes.at() == null ? 0 : indexes.index().keys().ceiling(wanted);
        settle();
    }

    private void settle() {
        key = null;
        keyBytes = null;
        while (indexes.at() != null && row >= indexes.index().keys().size()) {
            indexes.next();
            pack = null;
            row = 0;
        }
        if (indexes.at() != null) {
            byte[] found = indexes.index().keys().get(row);
            keyBytes = Arrays.compareUnsigned(found, end) < 0 ? found : null;
        }
    }
}
