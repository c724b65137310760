package io.sluice.node.raft.transport;

/** What a connection carries. Each kind has its own connections and event loops. */
public enum Traffic {
    /** Heartbeats, votes and all else that is small. */
    CONTROL(0),
    ENTRIES(1);

    /** In the handshake. */
    final int code;

    Traffic(int code) {
        this.code = code;
    }
}
