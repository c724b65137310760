package io.sluice.node.storage.buffer;

import org.jspecify.annotations.Nullable;

/** A row or a deletion in a layer. Changes only while its write buffer is active. */
public final class LayerEntry<V> {
    private @Nullable V row;
    private final boolean fresh;

    LayerEntry(@Nullable V row, boolean fresh) {
        this.row = row;
        this.fresh = fresh;
    }

    /** The row; null if it was deleted. */
    public @Nullable V row() {
        return row;
    }

    /** Whether neither a layer below nor the disk has a row under the key. */
    public boolean fresh() {
        return fresh;
    }

    void replace(V newRow) {
        row = newRow;
    }
}
