package io.sluice.node.worker.firehose.bucket;

import java.io.IOException;

/** Where delivered objects go. Keys have passed {@link KeyRules}. Calls block. Thread-safe. */
public interface Bucket {
    /** Stores an object durably, whole or not at all. */
    void put(String key, byte[] content) throws IOException;

    boolean has(String key) throws IOException;
}
