package io.sluice.node.worker.firehose.format;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/** Encodes records as one object. Thread-safe. */
public interface ObjectFormat {
    /**
     * Records that do not fit go to {@code rejected}, with the reason. Empty if none is left.
     *
     * @param grown is told the size of an object that grows beyond its records, and may throw
     */
    Optional<byte[]> encode(List<UserRecord> records, BiConsumer<UserRecord, String> rejected, LongConsumer grown)
            throws IOException;

    /** What a record takes once it is converted; 0 if it is not. */
    default long convertedBytes(UserRecord record) {
        return 0;
    }

    /** Whether a record of the shard is an error before it is even split. */
    default boolean refusesWhole(ByteString data) {
        return false;
    }

    /** Of its keys, unless the user chooses another. */
    String extension();
}
