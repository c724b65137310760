package io.sluice.node.storage.rocks;

import io.sluice.node.storage.file.StoreFailure;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/**
 * Loads RocksDB's native library. Left to itself, RocksDB leaves a copy of it in the temporary directory after every
 * crash.
 */
public final class NativeLibrary {
    private NativeLibrary() {}

    public static synchronized void load() {
        String chosen = System.getenv("ROCKSDB_SHAREDLIB_DIR");
        try {
            Path directory = Files.createTempDirectory(
                    Path.of(chosen == null ? System.getProperty("java.io.tmpdir") : chosen), "sluice-rocksdb");
            try {
                NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
                RocksDB.loadLibrary();
            } finally {
                StoreFiles.delete(directory);
            }
        } catch (IOException e) {
            throw new StoreFailure("cannot unpack RocksDB's native library", e);
        }
    }
}
