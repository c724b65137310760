package io.sluice.node.worker.firehose.format;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Encodes records as one object. Thread-safe. */
public interface ObjectFormat {
    /** Records that do not fit go to {@code rejected}, with the reason. Empty if none is left. */
    Optional<byte[]> encode(List<UserRecord> records, BiConsumer<UserRecord, String> rejected) throws IOException;

    /** By how many bytes the encoding of a record can exceed its data. */
    default long growthMax(ByteString data) {
        return 0;
    }

    /** Of its keys, unless the user chooses another. */
    String extension();
}
