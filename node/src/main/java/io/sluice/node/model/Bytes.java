package io.sluice.node.model;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;

/** Opaque bytes that only the {@code edge} layer interprets: a slice of an array that nobody may modify. */
public final class Bytes {
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private final byte[] array;
    private final int offset;
    private final int size;

    /** Wraps the array without a copy. */
    public Bytes(byte[] array) {
        this(array, 0, array.length);
    }

    /** Wraps a part of the array without a copy. */
    public Bytes(byte[] array, int offset, int size) {
        Objects.checkFromIndexSize(offset, size, array.length);
        this.array = array;
        this.offset = offset;
        this.size = size;
    }

    /** The bytes as a whole array, which is a copy only if this is a part of one. Do not modify it. */
    public byte[] array() {
        return size == array.length ? array : Arrays.copyOfRange(array, offset, offset + size);
    }

    /** A view without a copy. Do not write to it. */
    public ByteBuffer buffer() {
        return ByteBuffer.wrap(array, offset, size);
    }

    /**
     * Equal bytes to keep in a row. A slice keeps its whole array on the heap, but buffers and caches count only the
     * slice. So it is copied unless it fills seven eighths of the array.
     */
    public Bytes compact() {
        return size >= array.length - array.length / 8 ? this : new Bytes(array());
    }

    /** Where this begins in other bytes; empty unless it is a slice of them. */
    @SuppressWarnings("ReferenceEquality") // a slice shares its array
    public OptionalInt offsetIn(Bytes whole) {
        return array == whole.array && offset >= whole.offset && offset + size <= whole.offset + whole.size
                ? OptionalInt.of(offset - whole.offset)
                : OptionalInt.empty();
    }

    public int size() {
        return size;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes that && buffer().equals(that.buffer());
    }

    @Override
    public int hashCode() {
        return buffer().hashCode();
    }

    @Override
    public String toString() {
        return size + " bytes";
    }

    /** These bytes followed by others. */
    public Bytes concat(Bytes suffix) {
        if (suffix.size == 0) {
            return this;
        }
        return new Bytes(ByteBuffer.allocate(size + suffix.size)
                .put(buffer())
                .put(suffix.buffer())
                .array());
    }

    public static Bytes join(List<Bytes> pieces) {
        ByteBuffer whole =
                ByteBuffer.allocate(pieces.stream().mapToInt(Bytes::size).sum());
        pieces.forEach(piece -> whole.put(piece.buffer()));
        return new Bytes(whole.array());
    }

    /** Shares the array. */
    public Bytes slice(int from, int to) {
        Objects.checkFromToIndex(from, to, size);
        return new Bytes(array, offset + from, to - from);
    }
}
