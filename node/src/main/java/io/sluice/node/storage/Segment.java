package io.sluice.node.storage;

import io.sluice.node.model.ResourceId;
import java.nio.ByteBuffer;

/**
 * What RocksDB records of a segment file.
 *
 * @param resource owner of all its rows
 * @param length bytes that count; a crash may leave more
 * @param rows how many pointers lead to it
 */
record Segment(ResourceId resource, int length, int rows) {
    /** A resource with fewer bytes in a spill stays in RocksDB, so quiet streams cost no file and no fsync. */
    static final int RUN_BYTES_MIN = 256 << 10;

    static Segment decode(byte[] value) {
        ByteBuffer in = ByteBuffer.wrap(value);
        return new Segment(new ResourceId(in.getLong()), in.getInt(), in.getInt());
    }

    byte[] encode() {
        return ByteBuffer.allocate(Long.BYTES + 2 * Integer.BYTES)
                .putLong(resource.value())
                .putInt(length)
                .putInt(rows)
                .array();
    }

    Segment with(SegmentPointer row) {
        return new Segment(resource, Math.max(length, row.offset() + row.length()), rows + 1);
    }

    Segment without(int count) {
        return new Segment(resource, length, rows - count);
    }
}
