package io.sluice.node.machine.work;

import io.sluice.node.state.Table;
import io.sluice.node.state.Tx;
import java.util.Optional;

/** Passes every access on to the rows, and measures it as {@link Work}. */
public final class CountingTx implements Tx {
    private final Tx rows;
    private long rowsRead;
    private long rowsWritten;
    private long rowsDeleted;
    private long rangesDeleted;
    private long bytes;

    public CountingTx(Tx rows) {
        this.rows = rows;
    }

    public Work work() {
        return new Work(rowsRead, rowsWritten, rowsDeleted, rangesDeleted, bytes);
    }

    @Override
    public <K extends Comparable<K>, V> Optional<V> get(Table<K, V> table, K key) {
        rowsRead++;
        Optional<V> row = rows.get(table, key);
        if (row.isPresent()) {
            countPayload(table, row.get());
        }
        return row;
    }

    @Override
    public <K extends Comparable<K>, V> void scan(Table<K, V> table, K from, K to, Visitor<K, V> visitor) {
        rowsRead++;
        rows.scan(table, from, to, (key, row) -> {
            rowsRead++;
            countPayload(table, row);
            return visitor.visit(key, row);
        });
    }

    @Override
    public <K extends Comparable<K>, V> void put(Table<K, V> table, K key, V row) {
        countWrite(table, row);
        rows.put(table, key, row);
    }

    @Override
    public <K extends Comparable<K>, V> void insert(Table<K, V> table, K key, V row) {
        countWrite(table, row);
        rows.insert(table, key, row);
    }

    @Override
    public <K extends Comparable<K>, V> void delete(Table<K, V> table, K key) {
        rowsDeleted++;
        rows.delete(table, key);
    }

    @Override
    public <K extends Comparable<K>, V> void deleteRange(Table<K, V> table, K from, K to) {
        rangesDeleted++;
        rows.deleteRange(table, from, to);
    }

    /** Other rows are left out: nearly every command reads settings and counters, which the store keeps decoded. */
    private <V> void countPayload(Table<?, V> table, V row) {
        if (table.id().hasPayloads()) {
            bytes += table.rows().weight(row);
        }
    }

    private <V> void countWrite(Table<?, V> table, V row) {
        rowsWritten++;
        bytes += table.rows().weight(row);
    }
}
