package io.sluice.node.raft.ratis;

import org.apache.ratis.server.leader.FollowerInfo;

/**
 * Restarts the pauses between failed appends when a follower answers again. Ratis counts a rejected append as one more
 * failure, and finds where two logs agree by one rejection for each entry. After an outage each would cost the longest
 * pause. For the appender's thread only.
 */
final class AppendBackoff {
    /** Silence that counts as an outage; a follower that only rejects appends answers several times within it. */
    static final long OUTAGE_MILLIS = 3_000;

    private final FollowerInfo.ErrorState failures;
    private boolean away;

    AppendBackoff(FollowerInfo.ErrorState failures) {
        this.failures = failures;
    }

    /** Takes the time since the follower's last answer. */
    void observe(long silentMillis) {
        boolean silent = silentMillis >= OUTAGE_MILLIS;
        if (away && !silent) {
            failures.updateErrorCount(false);
        }
        away = silent;
    }
}
