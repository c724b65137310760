package io.sluice.node.state;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Stores rows as protobuf messages. */
public final class ProtobufRowCodec {
    private static final int SMALL_ROW_BYTES = 64;

    private ProtobufRowCodec() {}

    /** Reads a row from the bytes of its message. */
    public interface RowParser<V> {
        V parse(byte[] bytes) throws InvalidProtocolBufferException;
    }

    /** The codec of rows that hold only a few numbers. */
    public static <V> RowCodec<V> of(Function<V, MessageLite> encode, RowParser<V> parser) {
        return of(encode, parser, row -> SMALL_ROW_BYTES);
    }

    /** The codec of rows whose size on the heap is {@code weight} bytes. */
    public static <V> RowCodec<V> of(Function<V, MessageLite> encode, RowParser<V> parser, ToIntFunction<V> weight) {
        return new RowCodec<>() {
            @Override
            public byte[] encode(V row) {
                return encode.apply(row).toByteArray();
            }

            @Override
            public V decode(byte[] bytes) {
                try {
                    return parser.parse(bytes);
                } catch (InvalidProtocolBufferException e) {
                    throw new IllegalStateException("unreadable row", e);
                }
            }

            @Override
            public int weight(V row) {
                return weight.applyAsInt(row);
            }
        };
    }
}
