package io.sluice.node.storage.rocks;

import io.sluice.node.state.Table;
import io.sluice.node.storage.buffer.KeyRange;
import io.sluice.node.storage.buffer.Layer;
import io.sluice.node.storage.buffer.LayerEntry;
import java.util.Map;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** Adds the changes of a write buffer to a table that is not packed to a batch. */
public final class RowWriter<K extends Comparable<K>, V> {
    private final TableLocation location;
    private final WriteBatch batch;
    private final Layer<K, V> layer;

    public RowWriter(TableLocation location, WriteBatch batch, Layer<K, V> layer) {
        this.location = location;
        this.batch = batch;
        this.layer = layer;
    }

    public void write() throws RocksDBException {
        Table<K, V> table = layer.table();
        for (KeyRange<K> range : layer.cleared()) {
            batch.deleteRange(
                    location.family(), location.encode(table, range.from()), location.encode(table, range.to()));
        }
        Deletions<K> deletions = new Deletions<>(batch, location, table);
        for (Map.Entry<K, LayerEntry<V>> entry : layer.slots()) {
            V row = entry.getValue().row();
            if (row == null) {
                deletions.add(entry.getKey());
            } else {
                batch.put(
                        location.family(),
                        location.encode(table, entry.getKey()),
                        table.rows().encode(row));
            }
        }
        deletions.end();
    }
}
