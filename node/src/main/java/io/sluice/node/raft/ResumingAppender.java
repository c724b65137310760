package io.sluice.node.raft;

import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;

/**
 * Resumes appends to a follower whose snapshot ends right before the first entry of the leader's log. Ratis 3.3.0 asks
 * such a follower to install a snapshot, is told that none is needed, and asks again without end.
 */
final class ResumingAppender extends GrpcLogAppender {
    ResumingAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
        super(server, leader, follower);
    }

    @Override
    public boolean shouldInstallSnapshot(boolean hasSnapshot) {
        return super.shouldInstallSnapshot(hasSnapshot) && !continuesSnapshot(getFollower());
    }

    private boolean continuesSnapshot(FollowerInfo follower) {
        long next = follower.getNextIndex();
        return follower.hasAttemptedToInstallSnapshot()
                && next == follower.getSnapshotIndex() + 1
                && next == getRaftLog().getStartIndex();
    }
}
