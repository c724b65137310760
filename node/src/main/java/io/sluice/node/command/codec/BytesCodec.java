package io.sluice.node.command.codec;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.sluice.node.model.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Passes bytes to and from protobuf without copying them. */
public final class BytesCodec {
    private BytesCodec() {}

    public static ByteString wrap(Bytes bytes) {
        return bytes.size() == 0 ? ByteString.EMPTY : UnsafeByteOperations.unsafeWrap(bytes.buffer());
    }

    /** Parses a message whose fields of bytes are slices of the input. */
    public static <M> M parse(Parser<M> parser, Bytes bytes) throws InvalidProtocolBufferException {
        CodedInputStream input = wrap(bytes).newCodedInput();
        input.enableAliasing(true);
        return parser.parseFrom(input);
    }

    /** The same bytes for short use; see {@link Bytes#compact}. */
    public static Bytes slice(ByteString bytes) {
        Capture capture = new Capture();
        try {
            UnsafeByteOperations.unsafeWriteTo(bytes, capture);
        } catch (IOException e) {
            throw new IllegalStateException("capturing a slice does no I/O", e);
        }
        return capture.slice.size() == bytes.size() ? capture.slice : new Bytes(bytes.toByteArray());
    }

    /** The same bytes to keep in a row. */
    public static Bytes keep(ByteString bytes) {
        return slice(bytes).compact();
    }

    /** Protobuf reveals the array behind a byte string only to an output. Other forms are ignored, and then copied. */
    private static final class Capture extends ByteOutput {
        private Bytes slice = Bytes.EMPTY;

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
}
