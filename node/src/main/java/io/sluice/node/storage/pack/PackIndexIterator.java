package io.sluice.node.storage.pack;

import com.google.protobuf.InvalidProtocolBufferException;
import io.sluice.node.storage.file.StoreFailure;
import io.sluice.node.storage.rocks.TableLocation;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * Iterates over the pack indexes of a table in key order, as they were when the iterator was created. A pack is stored
 * at the key that its last row had when it was packed. Key ranges of packs do not overlap.
 */
final class PackIndexIterator implements AutoCloseable {
    private final TableLocation location;
    private final Slice bound;
    private final ReadOptions options;
    private final RocksIterator indexes;
    private byte @Nullable [] at;
    private @Nullable PackIndex index;

    /** Starts without a position; call {@link #seek}. Takes ownership of the options. */
    PackIndexIterator(RocksDB db, TableLocation location, ReadOptions options) {
        this.location = location;
        this.bound = new Slice(location.end());
        this.options = options.setIterateUpperBound(bound);
        this.indexes = db.newIterator(location.family(), options);
    }

    /** Moves to the first pack that may have a row at or after a key. */
    void seek(byte[] key) {
        indexes.seek(location.at(key));
        settle();
    }

    /**
     * Like {@link #seek}, but only moves forward; returns whether it moved. Cheap if it does not move, which is the
     * usual case.
     */
    boolean advance(byte[] key) {
        boolean ahead = at != null && Arrays.compareUnsigned(at, key) < 0;
        if (ahead) {
            seek(key);
        }
        return ahead;
    }

    void next() {
        indexes.next();
        settle();
    }

    /** Key at which the pack is stored; null after the last pack. */
    byte @Nullable [] at() {
        return at;
    }

    /** Index of the current pack. */
    PackIndex index() {
        byte[] own = at;
        if (own == null) {
            throw new IllegalStateException("walked past the end");
        }
        if (index == null) {
            try {
                index = PackIndex.decode(own, indexes.value());
            } catch (InvalidProtocolBufferException e) {
                throw new StoreFailure("a slip of table " + location.number() + " cannot be read", e);
            }
        }
        return index;
    }

    @Override
    public void close() {
        indexes.close();
        options.close();
        bound.close();
    }

    private void settle() {
        index = null;
        if (indexes.isValid()) {
            at = location.own(indexes.key());
            return;
        }
        at = null;
        try {
            // An iterator is invalid both at the end and after an error; only the status tells which.
            indexes.status();
        } catch (RocksDBException e) {
            close();
            throw new StoreFailure("cannot scan the packs of table " + location.number(), e);
        }
    }
}
