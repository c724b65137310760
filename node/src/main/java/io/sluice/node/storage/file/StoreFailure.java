package io.sluice.node.storage.file;

import com.google.common.base.Throwables;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** The data of a store can no longer be trusted or accessed; the replica that owns it must stop. */
public final class StoreFailure extends RuntimeException {
    public StoreFailure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Whether a failure comes from an altered or missing file, as opposed to a full or failing disk, or a bug. */
    public static boolean isDamage(Throwable thrown) {
        return Throwables.getCausalChain(thrown).stream()
                .anyMatch(cause -> cause instanceof RocksDBException rocks
                        && rocks.getStatus() != null
                        && (rocks.getStatus().getCode() == Status.Code.Corruption
                                || String.valueOf(rocks.getMessage()).contains("No such file or directory")));
    }
}
