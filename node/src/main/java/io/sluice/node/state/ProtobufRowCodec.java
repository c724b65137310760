package io.sluice.node.state;

import io.sluice.node.command.codec.MessageCodec;
import io.sluice.node.model.Bytes;
import java.util.SortedMap;
import java.util.function.ToIntFunction;

/** Stores rows as protobuf messages. */
public final class ProtobufRowCodec {
    private static final int SMALL_ROW_BYTES = 64;
    private static final int ENTRY_BYTES = 128;

    private ProtobufRowCodec() {}

    /** Approximate size of attributes or tags on the heap, in bytes. */
    public static int weight(SortedMap<String, String> values) {
        return values.entrySet().stream()
                .mapToInt(entry ->
                        ENTRY_BYTES + entry.getKey().length() + entry.getValue().length())
                .sum();
    }

    /** The codec of rows that hold only a few numbers. */
    public static <V> RowCodec<V> of(MessageCodec<V, ?> codec) {
        return of(codec, row -> SMALL_ROW_BYTES);
    }

    /** The codec of rows whose size on the heap is {@code weight} bytes. */
    public static <V> RowCodec<V> of(MessageCodec<V, ?> codec, ToIntFunction<V> weight) {
        return new RowCodec<>() {
            @Override
            public byte[] encode(V row) {
                return codec.encode(row);
            }

            @Override
            public V decode(byte[] bytes) {
                return codec.decode(new Bytes(bytes));
            }

            @Override
            public int weight(V row) {
                return weight.applyAsInt(row);
            }
        };
    }
}
