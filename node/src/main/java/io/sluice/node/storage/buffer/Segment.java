package io.sluice.node.storage.buffer;

import io.sluice.node.model.ResourceId;
import java.nio.ByteBuffer;

/**
 * What RocksDB records of a segment file.
 *
 * @param resource owner of all its rows
 * @param length bytes that count; a crash may leave more
 * @param rows how many pointers lead to it
 */
public record Segment(ResourceId resource, int length, int rows) {
    /** A resource with fewer bytes in a spill stays in RocksDB, so quiet streams cost no file and no fsync. */
    public static final int RUN_BYTES_MIN = 256 << 10;

    public static Segment decode(byte[] value) {
        ByteBuffer in = ByteBuffer.wrap(value);
        return new Segment(new ResourceId(in.getLong()), in.getInt(), in.getInt());
    }

    public byte[] encode() {
        return ByteBuffer.allocate(Long.BYTES + 2 * Integer.BYTES)
                .putLong(resource.value())
                .putInt(length)
                .putInt(rows)
                .array();
    }

    public Segment with(SegmentPointer row) {
        return new Segment(resource, Math.max(length, row.offset() + row.length()), rows + 1);
    }

    public Segment without(int count) {
        return new Segment(resource, length, rows - count);
    }
}
