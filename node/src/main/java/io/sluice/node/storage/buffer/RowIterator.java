package io.sluice.node.storage.buffer;

import io.sluice.node.state.View.Visitor;

/** Iterates forward over rows in key order. */
public interface RowIterator<K extends Comparable<K>, V> extends AutoCloseable {
    /** Whether there is a row at the position; false at the end. */
    boolean valid();

    K key();

    V row();

    void next();

    /** Moves forward to the first row at or after a key. */
    void skipTo(K key);

    /** Passes the remaining rows to the visitor until it returns false. */
    default void visit(Visitor<K, V> visitor) {
        while (valid() && visitor.visit(key(), row())) {
            next();
        }
    }

    @Override
    void close();
}
