package io.sluice.node.edge.stream.group;

import io.sluice.api.v1.ConsumeStreamResponse;
import io.sluice.node.api.call.ApiError;

/** The member that a session serves: a caller of ConsumeStream, or a pipe. Called on the session's executor. */
public interface SessionPeer {
    int recordsMax();

    /** Whether it takes records now. */
    boolean isReady();

    /** How many shards may be read for it at a time. */
    default int readsMax() {
        return Integer.MAX_VALUE;
    }

    void send(ConsumeStreamResponse response);

    /** The last call. */
    void ended(ApiError reason);
}
