package io.sluice.node.state;

import io.sluice.node.model.Bytes;
import java.nio.ByteBuffer;

/** Encodes rows deterministically: equal rows have equal bytes on every replica. */
public interface RowCodec<V> {
    /** Stores bytes as they are. */
    RowCodec<Bytes> BYTES = new RowCodec<>() {
        @Override
        public byte[] encode(Bytes row) {
            return row.array();
        }

        @Override
        public Bytes decode(byte[] bytes) {
            return new Bytes(bytes);
        }

        @Override
        public int weight(Bytes row) {
            return 48 + row.size();
        }
    };

    /** Stores a number in eight bytes. */
    RowCodec<Long> NUMBER = new RowCodec<>() {
        @Override
        public byte[] encode(Long row) {
            return ByteBuffer.allocate(Long.BYTES).putLong(row).array();
        }

        @Override
        public Long decode(byte[] bytes) {
            return ByteBuffer.wrap(bytes).getLong();
        }
    };

    byte[] encode(V row);

    V decode(byte[] bytes);

    /**
     * Approximate heap size of a row in bytes, used to bound the write buffer. Called on every put, so it must be
     * cheap. Rows with user data must include its size.
     */
    default int weight(V row) {
        return 64;
    }
}
