package io.sluice.node.storage.buffer;

import io.sluice.node.model.Bytes;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Where the bytes of a row are. RocksDB stores a tag, and after it either a pointer or the bytes themselves.
 *
 * @param file id of the segment file
 * @param checksum CRC-32C of the bytes
 */
public record SegmentPointer(long file, int offset, int length, int checksum) {
    private static final byte TAG = 1;
    private static final int ENCODED_BYTES = 1 + Long.BYTES + 3 * Integer.BYTES;

    public static SegmentPointer to(Bytes row, long file, int offset) {
        return new SegmentPointer(file, offset, row.size(), checksum(row));
    }

    /** Empty if the value has the bytes themselves. */
    public static Optional<SegmentPointer> decode(byte[] value) {
        ByteBuffer in = ByteBuffer.wrap(value);
        return in.get() == TAG
                ? Optional.of(new SegmentPointer(in.getLong(), in.getInt(), in.getInt(), in.getInt()))
                : Optional.empty();
    }

    public static byte[] inline(Bytes row) {
        return ByteBuffer.allocate(1 + row.size())
                .put((byte) 0)
                .put(row.buffer())
                .array();
    }

    private static int checksum(Bytes row) {
        CRC32C sum = new CRC32C();
        sum.update(row.buffer());
        return (int) sum.getValue();
    }

    public byte[] encode() {
        return ByteBuffer.allocate(ENCODED_BYTES)
                .put(TAG)
                .putLong(file)
                .putInt(offset)
                .putInt(length)
                .putInt(checksum)
                .array();
    }

    public boolean matches(Bytes row) {
        return row.size() == length && checksum(row) == checksum;
    }
}
