package io.sluice.node.storage.file;

import org.jspecify.annotations.Nullable;

/** The data of a store can no longer be trusted or accessed; the replica that owns it must stop. */
public final class StoreFailure extends RuntimeException {
    public StoreFailure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
