package io.sluice.node.state.stream;

import io.sluice.node.model.Limits;

/** A large record whose pieces are arriving. */
public record Upload(long id, long beganMillis) {

    /** Later than the replies to its pieces are kept, so that a retry sends them again. */
    public long expiresMillis() {
        return beganMillis + 2 * Limits.REPLY_KEPT_MILLIS;
    }
}
