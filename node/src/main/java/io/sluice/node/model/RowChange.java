package io.sluice.node.model;

import java.util.stream.Stream;

/**
 * A write to a table, in encoded form.
 *
 * @param table the table's number on disk
 * @param value the row, or the key before which a range ends; empty for a deletion
 */
public record RowChange(int table, Kind kind, Bytes key, Bytes value) {
    /** What a change counts beside its key and value. It covers the encoding, and bounds the rows of a message. */
    private static final int OVERHEAD_BYTES = 64;

    /** The numbers are written to disk and never change. */
    public enum Kind {
        PUT(1),
        DELETE(2),
        DELETE_RANGE(3);

        private final int number;

        Kind(int number) {
            this.number = number;
        }

        public int number() {
            return number;
        }

        public static Kind of(int number) {
            return Stream.of(values())
                    .filter(kind -> kind.number == number)
                    .findFirst()
                    .orElseThrow();
        }
    }

    public int bytes() {
        return OVERHEAD_BYTES + key.size() + value.size();
    }
}
