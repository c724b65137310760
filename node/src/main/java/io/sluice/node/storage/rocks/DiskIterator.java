package io.sluice.node.storage.rocks;

import io.sluice.node.state.Table;
import io.sluice.node.storage.buffer.RowIterator;
import io.sluice.node.storage.file.StoreFailure;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * Iterates over the rows of a table on disk as they were when the iterator was created. It has an upper bound, so that
 * it never reads tombstones beyond its range. Holds native memory until it is closed.
 */
public final class DiskIterator<K extends Comparable<K>, V> implements RowIterator<K, V> {
    private final TableLocation location;
    private final Table<K, V> table;
    private final Slice bound;
    private final ReadOptions options;
    private final RocksIterator rows;
    private @Nullable K key;

    /** Starts at the first row at or after a key. Takes ownership of the options. */
    public DiskIterator(RocksDB db, TableLocation location, Table<K, V> table, K from, K to, ReadOptions options) {
        this.location = location;
        this.table = table;
        this.bound = new Slice(location.encode(table, to));
        this.options = options.setIterateUpperBound(bound);
        this.rows = db.newIterator(location.family(), options);
        rows.seek(location.encode(table, from));
        settle();
    }

    @Override
    public boolean valid() {
        return key != null;
    }

    @Override
    public K key() {
        if (key == null) {
            throw new IllegalStateException("walked past the end");
        }
        return key;
    }

    @Override
    public V row() {
        return table.rows().decode(rows.value());
    }

    @Override
    public void next() {
        rows.next();
        settle();
    }

    @Override
    public void skipTo(K to) {
        rows.seek(location.encode(table, to));
        settle();
    }

    @Override
    public void close() {
        rows.close();
        options.close();
        bound.close();
    }

    private void settle() {
        if (rows.isValid()) {
            key = location.decode(table, rows.key());
            return;
        }
        key = null;
        try {
            // An iterator is invalid both at the end and after an error; only the status tells which.
            rows.status();
        } catch (RocksDBException e) {
            close();
            throw new StoreFailure("cannot scan table " + table.id(), e);
        }
    }
}
