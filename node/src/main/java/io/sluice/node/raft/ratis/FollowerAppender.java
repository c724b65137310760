package io.sluice.node.raft.ratis;

import java.util.function.ToLongFunction;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.jspecify.annotations.Nullable;

/**
 * Resumes appends to a follower whose snapshot ends right before the first entry of the leader's log. Ratis 3.3.0 asks
 * such a follower to install a snapshot, is told that none is needed, and asks again without end. Also sends each
 * {@link CommitNotice}, and applies {@link AppendBackoff} and {@link NewVoterFirst}.
 */
final class FollowerAppender extends GrpcLogAppender {
    private static final long HOLDING_POLL_MILLIS = 5;

    /** Ratis would ask a follower that fetches a snapshot again and again, without a pause. */
    private static final long SNAPSHOT_POLL_MILLIS = 100;

    private final NewVoterFirst order;
    private final CommitNotice notice;
    private final AppendBackoff backoff;
    private volatile boolean awaitsSnapshot;

    FollowerAppender(
            RaftServer.Division server,
            LeaderState leader,
            FollowerInfo follower,
            ToLongFunction<RaftPeerId> matchIndexes) {
        super(server, leader, follower);
        this.order = new NewVoterFirst(matchIndexes, System::nanoTime);
        this.notice = new CommitNotice(follower);
        this.backoff = new AppendBackoff(follower.getErrorState());
    }

    @Override
    public long getWaitTimeMs() {
        if (awaitsSnapshot) {
            return SNAPSHOT_POLL_MILLIS;
        }
        return order.isHolding()
                ? HOLDING_POLL_MILLIS
                : Math.min(super.getWaitTimeMs(), notice.waitMillis(getRaftLog().getLastCommittedIndex()));
    }

    /** Ratis would wake the appender for each reply and each commit, mostly with nothing to send. */
    @Override
    public void notifyLogAppender() {
        if (!awaitsSnapshot && (!notice.hasTimer() || shouldSendAppendEntries())) {
            super.notifyLogAppender();
        }
    }

    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
            throws RaftLogIOException {
        backoff.observe(getFollower().getLastRpcResponseTime().elapsedTimeMs());
        AppendEntriesRequestProto request = super.newAppendEntriesRequest(callId, heartbeat);
        if (request == null && notice.isDue(getRaftLog().getLastCommittedIndex())) {
            request = super.newAppendEntriesRequest(callId, true);
        }
        if (request != null) {
            request = order.filter(request);
            if (order.isHolding() && request.getEntriesCount() == 0) {
                return null;
            }
            notice.sent(request);
        }
        return request;
    }

    @Override
    public boolean shouldInstallSnapshot(boolean hasSnapshot) {
        awaitsSnapshot = super.shouldInstallSnapshot(hasSnapshot) && !continuesSnapshot(getFollower());
        return awaitsSnapshot;
    }

    private boolean continuesSnapshot(FollowerInfo follower) {
        long next = follower.getNextIndex();
        return follower.hasAttemptedToInstallSnapshot()
                && next == follower.getSnapshotIndex() + 1
                && next == getRaftLog().getStartIndex();
    }
}
