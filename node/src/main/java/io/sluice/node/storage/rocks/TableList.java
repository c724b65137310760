package io.sluice.node.storage.rocks;

import io.sluice.node.model.LaterFormatException;
import io.sluice.node.state.Table;
import io.sluice.node.storage.file.StoreFailure;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * Numbers of the tables that have rows in a database, one row each in the default column family. An older release must
 * not open data with tables that it does not know, because it would ignore their rows. Tables without rows are not
 * listed, so that an older node can fetch a checkpoint from a newer one while both are members.
 */
public final class TableList {
    private final RocksDB db;
    private final ColumnFamilyHandle family;
    private final Path dir;

    /** Tables that have rows. Changed only by the one thread that writes. */
    private final Set<Integer> listed = new HashSet<>();

    public TableList(RocksDB db, ColumnFamilyHandle family, Path dir) {
        this.db = db;
        this.family = family;
        this.dir = dir;
    }

    /** Refuses a database with tables that are not in the given list. */
    public void requireKnown(List<Table<?, ?>> tables) throws RocksDBException {
        Set<Integer> known = new HashSet<>();
        tables.forEach(table -> known.add(table.id().number()));
        try (RocksIterator rows = db.newIterator(family)) {
            for (rows.seekToFirst(); rows.isValid(); rows.next()) {
                int number = Byte.toUnsignedInt(rows.key()[0]);
                if (!known.contains(number)) {
                    throw new StoreFailure(
                            dir + " has table " + number + ", which is not known here",
                            new LaterFormatException(dir + " has table " + number + ", which is not known here"));
                }
                listed.add(number);
            }
            rows.status();
        }
    }

    /** Adds a table to the list in the batch that writes its first rows, if it is not listed yet. */
    public void add(Table<?, ?> table, WriteBatch batch) throws RocksDBException {
        if (listed.add(table.id().number())) {
            batch.put(family, new byte[] {(byte) table.id().number()}, new byte[0]);
        }
    }
}
