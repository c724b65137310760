package io.sluice.node.storage.file;

import com.google.common.base.Throwables;
import io.sluice.node.state.DamagedRowException;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** The data of a store can no longer be trusted or accessed; the replica that owns it must stop. */
public final class StoreFailure extends RuntimeException {
    private final boolean damage;

    public StoreFailure(String message, @Nullable Throwable cause) {
        this(message, cause, false);
    }

    private StoreFailure(String message, @Nullable Throwable cause, boolean damage) {
        super(message, cause);
        this.damage = damage;
    }

    /** For bytes that RocksDB has returned, and that fail a checksum of our own. */
    public static StoreFailure damaged(String message, Throwable cause) {
        return new StoreFailure(message, cause, true);
    }

    /** Whether a failure comes from an altered or missing file, as opposed to a full or failing disk, or a bug. */
    public static boolean isDamage(Throwable thrown) {
        return Throwables.getCausalChain(thrown).stream().anyMatch(StoreFailure::showsDamage);
    }

    private static boolean showsDamage(Throwable cause) {
        if (cause instanceof RocksDBException rocks && rocks.getStatus() != null) {
            return rocks.getStatus().getCode() == Status.Code.Corruption
                    || String.valueOf(rocks.getMessage()).contains("No such file or directory");
        }
        return cause instanceof DamagedRowException || (cause instanceof StoreFailure failure && failure.damage);
    }
}
