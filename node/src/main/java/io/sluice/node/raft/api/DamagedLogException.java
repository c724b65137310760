package io.sluice.node.raft.api;

import java.io.IOException;

/** A replica's log lacks entries that it once had. The replica must not vote with it. */
public final class DamagedLogException extends IOException {
    private static final long serialVersionUID = 1L;

    public DamagedLogException(String message) {
        super(message);
    }
}
