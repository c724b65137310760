package io.sluice.node.edge.delivery.format;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Encodes records as one object. Thread-safe. */
public interface ObjectFormat {
    /** Records that do not fit go to {@code rejected}, with the reason. Empty if none is left. */
    Optional<byte[]> encode(List<UserRecord> records, BiConsumer<UserRecord, String> rejected) throws IOException;

    /** Of its keys, unless the user chooses another. */
    String extension();
}
