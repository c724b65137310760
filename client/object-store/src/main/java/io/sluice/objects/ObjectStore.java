package io.sluice.objects;

import java.io.IOException;
import java.util.List;

/** Where backups and tiered records are kept. Keys are relative paths with slashes. Thread-safe. */
public interface ObjectStore extends AutoCloseable {
    /** The largest object that is read; a manifest of this size describes several terabytes. */
    int BYTES_MAX = 128 << 20;

    /** A failure that may pass. */
    final class Unavailable extends IOException {
        private static final long serialVersionUID = 1L;

        Unavailable(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** Stores an object durably, whole or not at all. */
    void put(String key, byte[] content) throws IOException;

    /** Reads at most {@link #BYTES_MAX} of an object. */
    byte[] get(String key) throws IOException;

    /** Reads a range of an object; less if it ends earlier. */
    byte[] get(String key, long offset, int length) throws IOException;

    /** The names of the objects in a folder, in order. */
    List<String> list(String folder) throws IOException;

    /** Deletes an object if it exists. */
    void delete(String key) throws IOException;

    @Override
    default void close() {}
}
