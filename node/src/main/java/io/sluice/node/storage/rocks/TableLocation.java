package io.sluice.node.storage.rocks;

import io.sluice.node.state.Table;
import io.sluice.node.storage.buffer.WriteBuffer;
import java.util.Arrays;
import org.rocksdb.ColumnFamilyHandle;

/**
 * Where a table's rows are on disk: its column family, and the number that prefixes its keys. Many tables share a
 * family, because each family costs buffers, files and syncs on every tablet, even with few rows. For a packed table
 * the pack indexes take the place of rows, and the packs are stored under a prefix of zero and the table's number.
 *
 * @param family column family
 * @param number number of the table, 1 or greater
 */
public record TableLocation(ColumnFamilyHandle family, int number) {
    public TableLocation {
        if (number >= WriteBuffer.TABLE_NUMBERS - 1) {
            throw new IllegalArgumentException("behind table " + number + " there must be a further number");
        }
    }

    /** Encodes a key as it is stored on disk. */
    public <K extends Comparable<K>> byte[] encode(Table<K, ?> table, K key) {
        return at(table.keys().encode(key));
    }

    /** Decodes a key from its form on disk. */
    public <K extends Comparable<K>> K decode(Table<K, ?> table, byte[] bytes) {
        return table.keys().decode(own(bytes));
    }

    /** Adds the table's prefix to an encoded key. */
    public byte[] at(byte[] own) {
        return behind(own, (byte) number);
    }

    /** Adds the prefix for packs to an encoded key. */
    public byte[] packAt(byte[] own) {
        return behind(own, (byte) 0, (byte) number);
    }

    /** Removes the table's prefix from a key on disk. */
    public byte[] own(byte[] bytes) {
        return Arrays.copyOfRange(bytes, 1, bytes.length);
    }

    /** Exclusive upper bound of the table's keys on disk. */
    public byte[] end() {
        return new byte[] {(byte) (number + 1)};
    }

    private static byte[] behind(byte[] own, byte... prefix) {
        byte[] bytes = Arrays.copyOf(prefix, prefix.length + own.length);
        System.arraycopy(own, 0, bytes, prefix.length, own.length);
        return bytes;
    }
}
