package io.sluice.node.raft.ratis;

import io.sluice.node.storage.file.StoreFailure;
import java.lang.reflect.Field;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.server.raftlog.segmented.CachedEntries;
import org.apache.ratis.util.DataQueue;
import org.jspecify.annotations.Nullable;

/**
 * Resumes appends to a follower whose snapshot ends right before the first entry of the leader's log. Ratis 3.3.0 asks
 * such a follower to install a snapshot, is told that none is needed, and asks again without end. Also sends each
 * {@link CommitNotice}, and applies {@link AppendBackoff}, {@link LostAcknowledgement} and {@link LeavingVoterLast}.
 * A silent follower gets only heartbeats, so that no entries are kept or read for it.
 */
final class FollowerAppender extends GrpcLogAppender {
    private static final long HOLDING_POLL_MILLIS = 5;

    /** Ratis would ask a follower that fetches a snapshot again and again, without a pause. */
    private static final long SNAPSHOT_POLL_MILLIS = 100;

    /** About five seconds. A read also fails while its file is being purged. */
    private static final int FAILED_READS_MAX = 50;

    private final DataQueue<?> buffer = bufferOf(this);
    private final LeavingVoterLast order;
    private final LogLoads loads;
    private final LostAcknowledgement acknowledgement;
    private final CommitNotice notice;
    private final AppendBackoff backoff;

    /** Reads wait for a request with this call id or a later one. */
    private final AtomicLong wantedCallId = new AtomicLong(-1);

    private volatile long sentCallId = -1;
    private volatile boolean awaitsSnapshot;
    private boolean holding;
    private volatile int failedReads;

    FollowerAppender(
            RaftServer.Division server,
            LeaderState leader,
            FollowerInfo follower,
            LogLoads loads,
            ToLongFunction<RaftPeerId> matchIndexes) {
        super(server, leader, follower);
        this.loads = loads;
        this.order = new LeavingVoterLast(peer ->
                peer.equals(server.getId()) ? server.getRaftLog().getFlushIndex() : matchIndexes.applyAsLong(peer));
        this.acknowledgement = new LostAcknowledgement(follower);
        this.notice = new CommitNotice(follower);
        this.backoff = new AppendBackoff(follower.getErrorState());
    }

    @Override
    public long getWaitTimeMs() {
        if (awaitsSnapshot || failedReads > 0) {
            return SNAPSHOT_POLL_MILLIS;
        }
        return holding
                ? HOLDING_POLL_MILLIS
                : Math.min(super.getWaitTimeMs(), notice.waitMillis(getRaftLog().getLastCommittedIndex()));
    }

    /** Ratis would wake the appender for each reply and each commit, mostly with nothing to send. */
    @Override
    public void notifyLogAppender() {
        if (!awaitsSnapshot && failedReads == 0 && (!notice.hasTimer() || shouldSendAppendEntries())) {
            super.notifyLogAppender();
        }
    }

    /**
     * Asks for any request, with or without entries. Ratis's own trigger would cut short the append that is being
     * built, and be forgotten when that is sent.
     */
    @Override
    public void triggerHeartbeat() {
        wantedCallId.accumulateAndGet(getCallId(), Math::max);
        notifyLogAppender();
    }

    @Override
    public boolean shouldSendAppendEntries() {
        return isRequestWanted() || super.shouldSendAppendEntries();
    }

    private boolean isRequestWanted() {
        return wantedCallId.get() > sentCallId;
    }

    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
            throws RaftLogIOException {
        AppendEntriesRequestProto request = dueRequest(callId, heartbeat);
        if (request == null && isRequestWanted()) {
            request = super.newAppendEntriesRequest(callId, true);
            notice.sent(request);
        }
        if (request != null) {
            sentCallId = callId;
        }
        return request;
    }

    private @Nullable AppendEntriesRequestProto dueRequest(long callId, boolean heartbeat) throws RaftLogIOException {
        backoff.observe(getFollower().getLastRpcResponseTime().elapsedTimeMs());
        holding = false;
        if (isSilent()) {
            return shouldSendAppendEntries() ? super.newAppendEntriesRequest(callId, true) : null;
        }
        acknowledgement.recover(
                getRaftLog().getNextIndex() - 1,
                getRaftLog().getLastCommittedIndex(),
                hasPendingDataRequests(),
                System.nanoTime());
        AppendEntriesRequestProto request = read(callId, heartbeat);
        if (request == null && notice.isDue(getRaftLog().getLastCommittedIndex())) {
            request = super.newAppendEntriesRequest(callId, true);
        }
        if (request != null) {
            int entries = request.getEntriesCount();
            request = order.filter(
                    request,
                    getServer().getRaftConf().getCurrentPeers().stream()
                            .map(RaftPeer::getId)
                            .toList());
            holding = request.getEntriesCount() < entries;
            if (holding && request.getEntriesCount() == 0) {
                return null;
            }
            notice.sent(request);
        }
        return request;
    }

    /** Ratis would try to read a damaged entry for ever, and the follower would never catch up. */
    private @Nullable AppendEntriesRequestProto read(long callId, boolean heartbeat) throws RaftLogIOException {
        try {
            long next = getFollower().getNextIndex();
            if (!heartbeat
                    && getHeartbeatWaitTimeMs() > 0
                    && CachedEntries.isOnlyOnDisk(getRaftLog(), next)
                    && (hasPendingDataRequests() || !loads.tryLoad(getServer(), next))) {
                holding = true;
                return null;
            }
            AppendEntriesRequestProto request = super.newAppendEntriesRequest(callId, heartbeat);
            if (!hasAppendEntries() || (request != null && request.getEntriesCount() > 0)) {
                failedReads = 0;
            }
            return request;
        } catch (RaftLogIOException e) {
            // Ratis keeps the entries that it has read so far. It would fail on them next time, and start an appender
            // that counts the failures anew and whose follower no longer counts for commits.
            buffer.clear();
            int failures = failedReads + 1;
            failedReads = failures;
            if (failures == FAILED_READS_MAX) {
                getServer()
                        .getStateMachine()
                        .event()
                        .notifyLogFailed(StoreFailure.damaged("an entry cannot be read", e), null);
            }
            return super.newAppendEntriesRequest(callId, true);
        }
    }

    @Override
    public boolean shouldInstallSnapshot(boolean hasSnapshot) {
        awaitsSnapshot = !isSilent() && super.shouldInstallSnapshot(hasSnapshot) && !continuesSnapshot(getFollower());
        return awaitsSnapshot;
    }

    @Override
    public boolean hasAppendEntries() {
        return !isSilent() && super.hasAppendEntries();
    }

    /** Ratis begins a term as if each follower had been silent for one election timeout. */
    private boolean isSilent() {
        return getFollower().getLastRpcResponseTime().elapsedTimeMs()
                > getServer().properties().maxRpcTimeoutMs() + AppendBackoff.OUTAGE_MILLIS;
    }

    private static DataQueue<?> bufferOf(LogAppenderBase appender) {
        try {
            Field field = LogAppenderBase.class.getDeclaredField("buffer");
            field.setAccessible(true);
            return (DataQueue<?>) field.get(appender);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Ratis collects its appends differently", e);
        }
    }

    private boolean continuesSnapshot(FollowerInfo follower) {
        long next = follower.getNextIndex();
        return follower.hasAttemptedToInstallSnapshot()
                && next == follower.getSnapshotIndex() + 1
                && next == getRaftLog().getStartIndex();
    }
}
