package io.sluice.node.storage.pack;

import io.sluice.node.storage.file.StoreFailure;
import io.sluice.node.storage.rocks.RocksSettings;
import io.sluice.node.storage.rocks.TableLocation;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Reads packs and their indexes from a database. */
public final class Packs {
    /**
     * Attempts to read an index and then its pack. A spill may rewrite the pack in between, at most once during an
     * entry or a read.
     */
    private static final int TRIES_MAX = 3;

    private final RocksDB db;

    public Packs(RocksDB db) {
        this.db = db;
    }

    /** Iterates over the pack indexes of a table. Takes ownership of the options. */
    PackIndexIterator indexes(TableLocation location, ReadOptions reads) {
        return new PackIndexIterator(db, location, reads);
    }

    /**
     * Reads the live rows of the pack that contains a key, with new options for each read; null if there is no such
     * row.
     */
    public @Nullable Pack having(TableLocation location, byte[] key, Supplier<ReadOptions> reads)
            throws RocksDBException {
        for (int i = 0; i < TRIES_MAX; i++) {
            byte[] at;
            PackIndex index;
            try (PackIndexIterator indexes = indexes(location, reads.get())) {
                indexes.seek(key);
                at = indexes.at();
                if (at == null || !indexes.index().keys().has(key)) {
                    return null;
                }
                index = indexes.index();
            }
            try (ReadOptions own = reads.get()) {
                Pack pack = find(location, at, own);
                if (pack != null && pack.keys().has(key)) {
                    return pack.only(index);
                }
            }
        }
        throw new StoreFailure("a row of table " + location.number() + " is not in its pack", null);
    }

    /** Reads a pack whose index was read from the same snapshot. */
    Pack get(TableLocation location, byte[] at, ReadOptions reads) throws RocksDBException {
        Pack pack = find(location, at, reads);
        if (pack == null) {
            throw new StoreFailure("a pack of table " + location.number() + " is missing", null);
        }
        return pack;
    }

    private @Nullable Pack find(TableLocation location, byte[] at, ReadOptions reads) throws RocksDBException {
        byte[] bytes = db.get(location.family(), RocksSettings.packReads(reads), location.packAt(at));
        try {
            return bytes == null ? null : Pack.decode(at, bytes);
        } catch (IOException e) {
            throw StoreFailure.damaged("a pack of table " + location.number() + " cannot be read", e);
        }
    }
}
