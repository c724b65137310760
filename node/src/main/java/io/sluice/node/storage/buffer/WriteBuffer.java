package io.sluice.node.storage.buffer;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.Invariant;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes since the last spill: a layer for each table. Contains only whole entries, except while one is applied.
 */
public final class WriteBuffer {
    /** Exclusive upper bound of table numbers on disk. */
    public static final int TABLE_NUMBERS = 256;

    private final @Nullable Layer<?, ?>[] byTable = new Layer<?, ?>[TABLE_NUMBERS];
    private final List<Layer<?, ?>> layers = new ArrayList<>();
    private final LoggedRows logged = new LoggedRows();
    private final SmallPayloads small = new SmallPayloads();

    public WriteBuffer(List<Table<?, ?>> tables) {
        for (Table<?, ?> table : tables) {
            Layer<?, ?> layer = new Layer<>(table);
            byTable[table.id().number()] = layer;
            layers.add(layer);
        }
    }

    /** Copies the write buffer; the rows are shared. */
    public WriteBuffer copy() {
        WriteBuffer copy = new WriteBuffer(List.of());
        for (Layer<?, ?> layer : layers) {
            Layer<?, ?> copied = layer.copy();
            copy.byTable[copied.table().id().number()] = copied;
            copy.layers.add(copied);
        }
        return copy;
    }

    /** The layer of a table. Tables with the same id must have the same types. */
    @SuppressWarnings("unchecked")
    public <K extends Comparable<K>, V> Layer<K, V> of(Table<K, V> table) {
        Layer<?, ?> layer = byTable[table.id().number()];
        if (layer == null) {
            throw new IllegalArgumentException("the store has no table " + table.id());
        }
        return (Layer<K, V>) layer;
    }

    public List<Layer<?, ?>> layers() {
        return layers;
    }

    public LoggedRows logged() {
        return logged;
    }

    /** Returns the bytes to keep for a new row of payloads. */
    public Bytes keepPayload(Keys.InLine key, Bytes row) {
        small.count(key.resource(), row.size());
        return logged.keep(row);
    }

    public SmallPayloads small() {
        return small;
    }

    public long bytes() {
        long bytes = logged.extraBytes();
        for (int i = 0; i < layers.size(); i++) {
            bytes += layers.get(i).bytes();
        }
        Invariant.check(bytes >= 0, "the size of the write buffer is not negative");
        return bytes;
    }

    public long bytes(TableId table) {
        Layer<?, ?> layer = byTable[table.number()];
        return layer == null ? 0 : layer.bytes();
    }

    public boolean isEmpty() {
        return layers.stream().allMatch(Layer::isEmpty);
    }

    /** Number of cleared ranges over all tables. */
    public int clearedCount() {
        int spans = 0;
        for (int i = 0; i < layers.size(); i++) {
            spans += layers.get(i).clearedCount();
        }
        return spans;
    }
}
