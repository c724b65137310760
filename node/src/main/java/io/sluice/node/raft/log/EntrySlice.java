package io.sluice.node.raft.log;

import io.sluice.node.model.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteOutput;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/** Reads a log entry without a copy, as {@code BytesCodec} does, but for the protobuf that Ratis shades. */
public final class EntrySlice extends ByteOutput {
    private Bytes slice = Bytes.EMPTY;

    private EntrySlice() {}

    public static Bytes of(ByteString data) throws IOException {
        EntrySlice capture = new EntrySlice();
        UnsafeByteOperations.unsafeWriteTo(data, capture);
        return capture.slice.size() == data.size() ? capture.slice : new Bytes(data.toByteArray());
    }

    @Override
    public void writeLazy(byte[] array, int offset, int length) {
        slice = new Bytes(array, offset, length);
    }

    @Override
    public void writeLazy(ByteBuffer buffer) {}

    @Override
    public void write(byte value) {}

    @Override
    public void write(byte[] array, int offset, int length) {}

    @Override
    public void write(ByteBuffer buffer) {}
}
