package io.sluice.node.raft.ratis;

import io.sluice.node.model.PeerId;
import io.sluice.node.raft.ratis.EntryReader.Range;
import io.sluice.node.raft.ratis.FollowerProgress.Heartbeat;
import io.sluice.node.raft.ratis.FollowerProgress.Position;
import io.sluice.node.raft.transport.Method;
import io.sluice.node.raft.transport.RaftConnections;
import io.sluice.node.raft.transport.SendWindow;
import io.sluice.node.raft.transport.SendWindow.Turn;
import io.sluice.node.raft.transport.Traffic;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates a leader's log to one follower. It has no thread: whoever appends an entry sends it, if it is cached and
 * the {@link SendWindow} has room. Heartbeats and replies run on event loops that all tablets share, so they take
 * neither the replica's lock nor the log's. What needs one moves to a thread of the pool. Only during a leadership
 * transfer does Ratis look at the log when it gets an acknowledgement.
 */
final class FollowerAppender extends LogAppenderBase {
    /** Lets a follower with a slow disk or a long round trip keep up. A follower lets as many wait. */
    private static final int APPENDS_IN_FLIGHT_MAX = 8;

    /** For entries that wait for {@link LeavingVoterLast}. */
    private static final long HELD_RETRY_MILLIS = 5;

    /** After a failed read. */
    private static final long SLOW_RETRY_MILLIS = 100;

    /** A follower learns of a commit with the next entry. If none comes for so long, it gets an early heartbeat. */
    private static final long COMMIT_NOTICE_MILLIS = 30;

    /**
     * A follower whose acknowledgements come after the commit is not needed for it, and gets its entries this often,
     * in one append and one sync. If a faster follower pauses, one commit waits so long, and the two change places.
     */
    private static final long BATCH_MILLIS = 10;

    private static final Logger LOGGER = LoggerFactory.getLogger(FollowerAppender.class);

    private final PeerId peer;
    private final RaftConnections connections;
    private final SendWindow.Sender sender;
    private final EntryReader reader;
    private final LeavingVoterLast order;
    private final FollowerProgress progress;
    private final Runnable tick = this::tick;
    private final AtomicLong callIds = new AtomicLong();
    private final AtomicBoolean noticeScheduled = new AtomicBoolean();
    private final AtomicBoolean steppingDown = new AtomicBoolean();
    private volatile boolean started;
    private volatile boolean lostHeartbeat;
    private volatile boolean acknowledgesLate;
    private volatile boolean hasBacklog;
    private volatile Timestamp lastAppend = Timestamp.currentTime();

    /** Work of the thread that has claimed the follower. */
    private interface Step {
        /** Returns false if the claim has passed to a later task. */
        boolean run() throws IOException;
    }

    FollowerAppender(
            RaftServer.Division replica,
            LeaderState leader,
            FollowerInfo follower,
            RaftConnections connections,
            EntryReader reader,
            LeavingVoterLast order) {
        super(replica, leader, follower);
        this.peer = PeerId.parse(follower.getId().toString());
        this.connections = connections;
        this.sender = connections.newSender(peer);
        this.reader = reader;
        this.order = order;
        this.progress = new FollowerProgress(follower, APPENDS_IN_FLIGHT_MAX);
    }

    @Override
    public void start() {
        started = true;
        connections.repeat(tick, 0);
        triggerHeartbeat();
        notifyLogAppender();
    }

    @Override
    public CompletableFuture<LifeCycle.State> stopAsync() {
        connections.remove(tick);
        return super.stopAsync();
    }

    @Override
    public void run() {
        throw new UnsupportedOperationException("this appender has no thread");
    }

    /** Ratis calls this after each append and each commit, on a thread of this replica. */
    @Override
    public void notifyLogAppender() {
        if (isActive()) {
            progress.appended(getRaftLog().getNextIndex() - 1);
            if (progress.claim()) {
                sendAll(false);
            }
            scheduleCommitNotice();
        }
    }

    /** Reads call this, to have the leadership confirmed. */
    @Override
    public void triggerHeartbeat() {
        sendHeartbeat(false);
    }

    @Override
    public long getCallId() {
        return callIds.get();
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return Comparator.naturalOrder();
    }

    /** Ratis would ask a follower for another snapshot without end, if its own ends right before the leader's log. */
    @Override
    public boolean shouldInstallSnapshot(boolean hasSnapshot) {
        FollowerInfo follower = getFollower();
        long next = follower.getNextIndex();
        boolean continuesSnapshot = follower.hasAttemptedToInstallSnapshot()
                && next == follower.getSnapshotIndex() + 1
                && next == getRaftLog().getStartIndex();
        return !continuesSnapshot && super.shouldInstallSnapshot(hasSnapshot);
    }

    private void sendOnPool() {
        if (progress.claim()) {
            onPool(() -> sendAll(true));
        }
    }

    /** For the thread that has claimed the follower. The claim lasts through a wait. */
    private void sendAll(boolean mayBlock) {
        for (var next = progress.nextOrRelease(); isActive() && next.isPresent(); next = progress.nextOrRelease()) {
            Position from = next.get();
            if (!attempt(() -> send(from, mayBlock))) {
                return;
            }
        }
    }

    private boolean attempt(Step step) {
        try {
            return step.run();
        } catch (IOException | RuntimeException e) {
            // Usually the term has just ended, or the file was purged.
            LOGGER.debug("cannot build an append appender={}", this, e);
            return retryAfter(SLOW_RETRY_MILLIS);
        }
    }

    /** Passes the claim to a thread of the pool, and so returns false. */
    private boolean retryAfter(long millis) {
        connections.threads().schedule(millis, () -> onPool(() -> sendAll(true)));
        return false;
    }

    /** A {@link Step} that selects the next entries, and sends them or waits for their turn. */
    private boolean send(Position from, boolean mayBlock) throws IOException {
        long batchWaitMillis = acknowledgesLate && !hasBacklog ? BATCH_MILLIS - lastAppend.elapsedTimeMs() : 0;
        if (batchWaitMillis > 0) {
            return retryAfter(batchWaitMillis);
        }
        TermIndex firstAvailable = shouldNotifyToInstallSnapshot();
        if (!mayBlock && (firstAvailable != null || reader.needsDisk(from.next()))) {
            return retryAfter(0);
        }
        if (firstAvailable != null) {
            requestSnapshot(from, newInstallSnapshotNotificationRequest(firstAvailable));
            return true;
        }
        TermIndex previous = getPrevious(from.next());
        if (from.next() >= getRaftLog().getNextIndex()) {
            progress.beginAppend(from, previous, 0);
            return true;
        }
        Range range = reader.select(from.next(), sender.appendBytesMax());
        if (range.count() == 0
                || (previous == null
                        && from.next() > 0
                        && from.next() != getFollower().getSnapshotIndex() + 1)) {
            return retryAfter(SLOW_RETRY_MILLIS); // purged just now
        }
        Optional<Turn> turn = sender.takeTurn(
                range.bytes(),
                later -> onPool(() -> {
                    if (attempt(() -> append(from, previous, range, later))) {
                        sendAll(true);
                    }
                }));
        return turn.isPresent() && append(from, previous, range, turn.get());
    }

    /** A {@link Step} that builds and sends an append. The turn ends with its call, or here. */
    private boolean append(Position from, @Nullable TermIndex previous, Range range, Turn turn) throws IOException {
        CompletableFuture<AppendEntriesReplyProto> call = null;
        try {
            boolean lineHasNarrowed = range.count() > 1 && range.bytes() > 2 * sender.appendBytesMax();
            if (!isActive() || lineHasNarrowed) {
                return true;
            }
            // Ratis fails to build the request if the term has ended, so the entries are those of this term's log.
            AppendEntriesRequestProto request = order.filter(
                    newRequest(reader.read(range), previous),
                    getServer().getRaftConf().getCurrentPeers().stream()
                            .map(RaftPeer::getId)
                            .toList());
            int count = request.getEntriesCount();
            if (count == 0) {
                return retryAfter(HELD_RETRY_MILLIS);
            }
            if (progress.beginAppend(from, previous, count)) {
                TermIndex last = TermIndex.valueOf(request.getEntries(count - 1));
                lastAppend = Timestamp.currentTime();
                hasBacklog = range.isFull() || count < range.count();
                call = connections.append(peer, announce(request), turn);
                onReply(call, reply -> appendEnded(from, last, reply));
            }
            return true;
        } finally {
            if (call == null) {
                turn.end();
            }
        }
    }

    private void appendEnded(Position from, TermIndex last, Optional<AppendEntriesReplyProto> reply) {
        if (reply.isPresent()
                && reply.get().getResult() == AppendResult.SUCCESS
                && reply.get().getMatchIndex() == last.getIndex()) {
            acknowledgesLate = last.getIndex() <= commitIndex();
            progress.acknowledged(from, last);
        } else if (reply.isPresent() && reply.get().getResult() == AppendResult.INCONSISTENCY) {
            rejected(from, reply.get());
        } else {
            progress.failed(from);
        }
    }

    private void rejected(Position from, AppendEntriesReplyProto reply) {
        progress.rejected(from, reply.getNextIndex(), Math.max(commitIndex(), reply.getFollowerCommit()));
    }

    /** After a failure the follower is asked at each tick. Under long election timeouts heartbeats are rare. */
    private void tick() {
        if (!isActive()) {
            connections.remove(tick);
        } else if (connections.isHeartbeatDue() || progress.isPaused() || lostHeartbeat) {
            sendHeartbeat(true);
            whileLeading(() -> getLeaderState().checkHealth(getFollower()));
        }
    }

    /** @param resumes whether a reply ends a pause; reads would make it too short */
    private void sendHeartbeat(boolean resumes) {
        Heartbeat heartbeat = progress.heartbeat();
        whileLeading(() -> {
            AppendEntriesRequestProto request = announce(newRequest(List.of(), heartbeat.previous()));
            onReply(
                    connections.call(peer, Traffic.CONTROL, Method.APPEND, request),
                    reply -> heartbeatEnded(heartbeat, resumes, reply));
        });
    }

    private void heartbeatEnded(Heartbeat heartbeat, boolean resumes, Optional<AppendEntriesReplyProto> reply) {
        lostHeartbeat = reply.isEmpty();
        if (resumes && reply.isPresent() && reply.get().getResult() != AppendResult.NOT_LEADER) {
            progress.resume();
        }
        reply.filter(refusal -> refusal.getResult() == AppendResult.INCONSISTENCY && heartbeat.previous() != null)
                .ifPresent(refusal -> rejected(heartbeat.position(), refusal));
    }

    private void scheduleCommitNotice() {
        if (isActive() && progress.hasUnannouncedCommit(commitIndex()) && noticeScheduled.compareAndSet(false, true)) {
            connections.threads().schedule(COMMIT_NOTICE_MILLIS - quietMillis(), this::sendCommitNotice);
        }
    }

    private void sendCommitNotice() {
        if (quietMillis() >= COMMIT_NOTICE_MILLIS && progress.hasUnannouncedCommit(commitIndex())) {
            getFollower().updateLastRpcSendTime(true);
            sendHeartbeat(false);
        }
        noticeScheduled.set(false);
        scheduleCommitNotice();
    }

    private AppendEntriesRequestProto newRequest(List<LogEntryProto> entries, @Nullable TermIndex previous) {
        return getLeaderState()
                .newAppendEntriesRequestProto(getFollower(), entries, previous, callIds.getAndIncrement());
    }

    /** Records a request that is about to be sent, and returns it. */
    private AppendEntriesRequestProto announce(AppendEntriesRequestProto request) {
        // Without the previous entry a follower ignores the commit index.
        if (request.hasPreviousLog()) {
            progress.announced(request.getLeaderCommit());
        }
        getFollower().updateLastRpcSendTime(request.getEntriesCount() == 0);
        return request;
    }

    /** @param ended gets the reply, if one came, before anything more is sent */
    private void onReply(
            CompletableFuture<AppendEntriesReplyProto> call, Consumer<Optional<AppendEntriesReplyProto>> ended) {
        var unused = call.whenComplete((reply, thrown) -> whileLeading(() -> {
            ended.accept(Optional.ofNullable(reply));
            if (reply != null) {
                heard(reply);
            }
            sendOnPool();
            scheduleCommitNotice();
        }));
    }

    /**
     * What any reply tells, whatever its epoch. A follower refuses entries that it has committed, and so synced. That
     * refusal takes the place of a lost acknowledgement. Cut to the leader's own commit index, it commits nothing.
     */
    private void heard(AppendEntriesReplyProto reply) {
        FollowerInfo follower = getFollower();
        follower.updateLastRpcResponseTime();
        if (reply.getResult() == AppendResult.NOT_LEADER) {
            stepDown(reply.getTerm());
            return;
        }
        follower.updateCommitIndex(reply.getFollowerCommit());
        long synced = reply.getResult() == AppendResult.SUCCESS
                ? reply.getMatchIndex()
                : Math.min(reply.getFollowerCommit(), commitIndex());
        if (follower.updateMatchIndex(synced)) {
            getLeaderState().onFollowerSuccessAppendEntries(follower);
        }
        getLeaderState().onAppendEntriesReply(this, reply);
    }

    private void requestSnapshot(Position from, InstallSnapshotRequestProto request) {
        if (isActive() && progress.beginSnapshotRequest(from)) {
            getFollower().updateLastRpcSendTime(false);
            var unused = connections
                    .call(peer, Traffic.CONTROL, Method.SNAPSHOT, request)
                    .whenComplete((reply, thrown) -> whileLeading(() -> {
                        if (thrown == null) {
                            snapshotAnswered(from, reply);
                        }
                        progress.failed(from); // unless the epoch has ended
                        sendOnPool();
                    }));
        }
    }

    private void snapshotAnswered(Position from, InstallSnapshotReplyProto reply) {
        getFollower().updateLastRpcResponseTime();
        switch (reply.getResult()) {
            case SNAPSHOT_INSTALLED, ALREADY_INSTALLED -> {
                getFollower().setAttemptedToInstallSnapshot();
                getFollower().updateCommitIndex(reply.getSnapshotIndex());
                progress.installedSnapshot(from, reply.getSnapshotIndex());
            }
            case SNAPSHOT_UNAVAILABLE -> getFollower().setAttemptedToInstallSnapshot();
            case NOT_LEADER -> stepDown(reply.getTerm());
            default -> {} // it is asked again after the next tick
        }
    }

    private void stepDown(long term) {
        if (steppingDown.compareAndSet(false, true)) {
            onPool(() -> {
                whileLeading(() -> onFollowerTerm(term));
                steppingDown.set(false);
            });
        }
    }

    private void onPool(Runnable task) {
        connections.threads().blocking().execute(task);
    }

    /** Ratis throws if the term ends meanwhile. */
    private void whileLeading(Runnable step) {
        try {
            if (isActive()) {
                step.run();
            }
        } catch (RuntimeException e) {
            if (isActive()) {
                LOGGER.warn("a step of replication failed appender={}", this, e);
            }
        }
    }

    /** Ratis can stop an appender before it starts it, when a replica closes during its election. */
    private boolean isActive() {
        return started && isRunning();
    }

    private long commitIndex() {
        return getRaftLog().getLastCommittedIndex();
    }

    private long quietMillis() {
        return getFollower().getLastRpcSendTime().elapsedTimeMs();
    }
}
