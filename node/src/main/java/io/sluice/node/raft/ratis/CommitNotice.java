package io.sluice.node.raft.ratis;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.leader.FollowerInfo;

/**
 * Decides when a follower gets an early heartbeat to learn of a commit. Ratis tells it only with the next entry or
 * heartbeat, so readers of a quiet shard on that follower would wait for up to half an election timeout. For the
 * appender's thread only, except {@link #hasTimer}.
 */
final class CommitNotice {
    /** Tablets with entries closer together than this need no additional requests. */
    private static final long DELAY_MILLIS = 30;

    private final FollowerInfo follower;
    private long toldIndex = -1;
    private volatile boolean timed;

    CommitNotice(FollowerInfo follower) {
        this.follower = follower;
    }

    /** Whether the follower has the committed entries, and has not been told of the commit for the delay. */
    boolean isDue(long committed) {
        return committed > toldIndex && follower.getMatchIndex() >= committed && leftMillis() <= 0;
    }

    /** How long until it may be due. A follower that lacks several entries is away, or learns it from those. */
    long waitMillis(long committed) {
        timed = follower.getNextIndex() - 1 > toldIndex && follower.getMatchIndex() + 1 >= committed;
        if (!timed) {
            return Long.MAX_VALUE;
        }
        long leftMillis = leftMillis();
        return leftMillis > 0 ? leftMillis : DELAY_MILLIS;
    }

    /** Whether the appender will wake up by itself when the delay is over. */
    boolean hasTimer() {
        return timed && leftMillis() > 0;
    }

    void sent(AppendEntriesRequestProto request) {
        // Without the previous entry a follower ignores the commit index.
        if (request.hasPreviousLog()) {
            toldIndex = request.getLeaderCommit();
        }
    }

    private long leftMillis() {
        return DELAY_MILLIS - follower.getLastRpcSendTime().elapsedTimeMs();
    }
}
