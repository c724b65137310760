package io.sluice.node.raft.ratis;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.leader.FollowerInfo;

/**
 * Recovers from a lost response to the last append. Ratis 3.3.0 keeps the follower's next index after a timeout or a
 * broken connection, and heartbeats acknowledge no entry. So only a further entry would commit that one, and none
 * follows a leader's first entry or the one that a proposer waits for. For the appender's thread, under its lock.
 */
final class LostAcknowledgement {
    /** Ratis removes a request from those in flight a moment before it records the response. */
    static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final FollowerInfo follower;
    private long missingIndex = -1;
    private long missingSinceNanos;

    LostAcknowledgement(FollowerInfo follower) {
        this.follower = follower;
    }

    /** Has the last entry sent again if it is neither acknowledged nor in flight. */
    void recover(long lastIndex, long commitIndex, boolean inFlight, long nowNanos) {
        if (inFlight || follower.getNextIndex() <= lastIndex || follower.getMatchIndex() >= lastIndex) {
            missingIndex = -1;
        } else if (missingIndex != lastIndex) {
            missingIndex = lastIndex;
            missingSinceNanos = nowNanos;
        } else if (follower.getCommitIndex() >= lastIndex) {
            // A follower rejects an entry that it knows to be committed, but that knowledge proves that it has it.
            follower.updateMatchIndex(lastIndex);
        } else if (commitIndex < lastIndex && nowNanos - missingSinceNanos >= GRACE_NANOS) {
            missingIndex = -1;
            follower.setNextIndex(lastIndex);
        }
    }
}
