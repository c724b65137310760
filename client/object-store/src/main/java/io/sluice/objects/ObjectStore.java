package io.sluice.objects;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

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

    /** The store has answered, and has no such object. */
    final class Missing extends IOException {
        private static final long serialVersionUID = 1L;

        Missing(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** Opens a directory, or {@code s3://BUCKET/PREFIX} at AWS or at another endpoint. */
    static ObjectStore open(String location, Optional<URI> s3Endpoint) {
        if (location.startsWith("s3://")) {
            return new S3Store(location, s3Endpoint);
        }
        if (location.isBlank() || location.contains("://")) {
            throw new IllegalArgumentException("a location is a directory or s3://BUCKET/PREFIX");
        }
        return new DirectoryStore(Path.of(location));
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
