package io.sluice.node.storage.rocks;

import io.sluice.node.state.Table;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Adds deletions of a table's keys, given in key order, to a batch. Queues are emptied from the front, so most deleted
 * keys are neighbours. A long run of them becomes one range tombstone instead of a tombstone for each key, which every
 * level of RocksDB would copy.
 */
final class Deletions<K extends Comparable<K>> {
    /**
     * Minimum length of a run that becomes a range. Shorter runs are deleted key by key, because every read of a
     * memtable checks all its range tombstones.
     */
    static final int RUN_MIN = 256;

    private final WriteBatch batch;
    private final TableLocation location;
    private final Table<K, ?> table;
    private final List<K> run = new ArrayList<>();

    Deletions(WriteBatch batch, TableLocation location, Table<K, ?> table) {
        this.batch = batch;
        this.location = location;
        this.table = table;
    }

    /** Deletes a key, immediately or as part of a run. */
    void add(K key) throws RocksDBException {
        if (!run.isEmpty() && !table.keys().areNeighbours(run.get(run.size() - 1), key)) {
            end();
        }
        run.add(key);
    }

    /** Writes the pending run. Call it after the last key. */
    void end() throws RocksDBException {
        int single = 0;
        if (run.size() >= RUN_MIN) {
            // The end of a range is exclusive, so the last key is deleted separately.
            single = run.size() - 1;
            batch.deleteRange(
                    location.family(), location.encode(table, run.get(0)), location.encode(table, run.get(single)));
        }
        for (K key : run.subList(single, run.size())) {
            batch.delete(location.family(), location.encode(table, key));
        }
        run.clear();
    }
}
