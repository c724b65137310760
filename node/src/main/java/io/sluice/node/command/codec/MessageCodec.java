package io.sluice.node.command.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.sluice.node.model.Bytes;
import java.util.function.Function;

/** Converts one type to its protobuf message and back. Instances are generated. */
public record MessageCodec<V, M extends MessageLite>(Function<V, M> encoder, Function<M, V> decoder, Parser<M> parser) {
    public M toRecord(V value) {
        return encoder.apply(value);
    }

    public V fromRecord(M message) {
        return decoder.apply(message);
    }

    public byte[] encode(V value) {
        return toRecord(value).toByteArray();
    }

    /** The result may share the bytes. Throws {@link IllegalArgumentException} if they are no such message. */
    public V decode(Bytes bytes) {
        try {
            return fromRecord(BytesCodec.parse(parser, bytes));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("unreadable protobuf", e);
        }
    }
}
