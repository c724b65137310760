package io.sluice.node.storage.rocks;

import io.sluice.node.storage.file.StoreFailure;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/**
 * Loads RocksDB's native library. Left to itself, RocksDB leaves a copy of it in the temporary directory after every
 * crash.
 */
public final class NativeLibrary {
    private NativeLibrary() {}

    /**
     * Does nothing if it is loaded.
     *
     * @param fallbacks where to unpack it if the temporary directory is read-only or mounted noexec
     */
    public static synchronized void load(Path... fallbacks) {
        if (RocksDB.rocksdbVersion() != null) {
            return;
        }
        String chosen = System.getenv("ROCKSDB_SHAREDLIB_DIR");
        Path first = Path.of(chosen == null ? System.getProperty("java.io.tmpdir") : chosen);
        List<Path> parents =
                Stream.concat(Stream.of(first), Stream.of(fallbacks)).toList();
        Throwable failure = null;
        for (Path parent : parents) {
            try {
                loadFrom(parent);
                return;
            } catch (IOException | UnsatisfiedLinkError e) {
                failure = e;
            }
        }
        throw new StoreFailure(
                "cannot load RocksDB's native library from " + parents + " (" + failure + "). If they are read-only or"
                        + " mounted noexec, name another directory in ROCKSDB_SHAREDLIB_DIR",
                Objects.requireNonNull(failure));
    }

    private static void loadFrom(Path parent) throws IOException {
        Path directory = Files.createTempDirectory(parent, "sluice-rocksdb");
        try {
            NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
            RocksDB.loadLibrary();
        } finally {
            StoreFiles.delete(directory);
        }
    }
}
