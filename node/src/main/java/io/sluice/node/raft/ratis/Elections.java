package io.sluice.node.raft.ratis;

import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a running majority elect a leader during and after a change of voters. In Raft a replica votes by term and log
 * alone, and the candidate counts by its own configuration. Ratis 3.3.1 also requires that the voter's configuration
 * has both of them, which is not so if it missed a change, or is joining or leaving. This class casts those votes.
 * Thread-safe.
 */
public final class Elections {
    private static final Logger LOG = LoggerFactory.getLogger(Elections.class);

    /** Part of the name of a candidate's thread. */
    private static final String ELECTION_THREAD = "-LeaderElection";

    private static final int THREADS_STARTED_MEANWHILE_MAX = 32;

    private final ElectionState state = new ElectionState();

    /** Responds to a request that Ratis would refuse because of its configuration; empty to leave it to Ratis. */
    public Optional<RequestVoteReplyProto> vote(RaftServer.Division replica, RequestVoteRequestProto request)
            throws IOException {
        RaftRpcRequestProto header = request.getServerRequest();
        RaftPeerId candidate = RaftPeerId.valueOf(header.getRequestorId());
        synchronized (replica) {
            if (!isBarredByConfiguration(replica, candidate) || hasLeader(replica)) {
                return Optional.empty();
            }
            boolean granted = request.getCandidateTerm() >= replica.getInfo().getCurrentTerm()
                    && isUpToDate(TermIndex.valueOf(request.getCandidateLastEntry()), replica)
                    && (request.getPreVote() || state.vote(replica, request.getCandidateTerm(), candidate));
            if (granted && !request.getPreVote()) {
                LOG.info("voted during a change of voters replica={} candidate={}", replica.getMemberId(), candidate);
            }
            return Optional.of(RequestVoteReplyProto.newBuilder()
                    .setServerReply(RaftRpcReplyProto.newBuilder()
                            .setRequestorId(header.getRequestorId())
                            .setReplyId(header.getReplyId())
                            .setRaftGroupId(header.getRaftGroupId())
                            .setCallId(header.getCallId())
                            .setSuccess(granted))
                    .setTerm(replica.getInfo().getCurrentTerm())
                    .build());
        }
    }

    /** Lets a new voter become a candidate. Ratis waits for a leader to allow that, but it may have the longest log. */
    public void startIfVoter(RaftServer.Division replica) throws IOException {
        if (isWaiting(replica)) {
            synchronized (replica) {
                if (isWaiting(replica) && isVoter(replica, replica.getId())) {
                    state.startElectionTimer(replica);
                }
            }
        }
    }

    /**
     * A candidate's thread ends if it fails, as when it cannot store its vote. Ratis then leaves the role as it is, so
     * the replica would never stand again. This makes it a follower.
     */
    public void endFailedCandidacy(RaftServer.Division replica) throws IOException {
        if (isCandidateWithoutThread(replica)) {
            synchronized (replica) { // Ratis sets the role and starts the thread under this lock
                if (isCandidateWithoutThread(replica)) {
                    state.becomeFollower(replica, "its election has failed");
                }
            }
        }
    }

    private static boolean isCandidateWithoutThread(RaftServer.Division replica) {
        if (!replica.getInfo().isCandidate()) {
            return false;
        }
        ThreadGroup group = replica.getThreadGroup();
        Thread[] threads = new Thread[group.activeCount() + THREADS_STARTED_MEANWHILE_MAX];
        int count = group.enumerate(threads);
        return Arrays.stream(threads, 0, count)
                        .noneMatch(thread -> thread.getName().contains(ELECTION_THREAD))
                && replica.getInfo().isAlive(); // closing ends that thread too
    }

    /**
     * Ratis raises the term in memory first. If the write then fails, it never repeats it, and a restart would bring
     * back an earlier term. For a replica that is no candidate.
     */
    public void storeTerm(RaftServer.Division replica) throws IOException {
        long stored = replica.getRaftStorage().getMetadataFile().getMetadata().getTerm();
        if (stored < replica.getInfo().getCurrentTerm()) {
            synchronized (replica) {
                state.store(replica);
            }
        }
    }

    /** Whether the replica is open, and waits for a leader to make it a voter. */
    public boolean isWaiting(RaftServer.Division replica) {
        return state.isLoaded(replica) && replica.getInfo().getLifeCycleState() == LifeCycle.State.STARTING;
    }

    private boolean isBarredByConfiguration(RaftServer.Division replica, RaftPeerId candidate) {
        return isWaiting(replica)
                || (replica.getInfo().getLifeCycleState() == LifeCycle.State.RUNNING
                        && !(isVoter(replica, candidate) && isVoter(replica, replica.getId())));
    }

    /** A replica that hears from a leader casts no vote, so that a removed voter cannot depose that leader. */
    private boolean hasLeader(RaftServer.Division replica) {
        DivisionInfo info = replica.getInfo();
        return info.isLeader()
                || (info.isFollower()
                        && info.getLeaderId() != null
                        && !isWaiting(replica)
                        && RoleInfo.read(info).getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs()
                                < replica.properties().minRpcTimeoutMs());
    }

    /**
     * An empty replica votes only if it is a founder. Any other may succeed one that was deleted here, and a candidate
     * of that time would count its vote. It begins with a snapshot, which is newer than that deletion.
     */
    private static boolean isUpToDate(TermIndex candidate, RaftServer.Division replica) {
        return Stream.concat(
                        Stream.ofNullable(replica.getRaftLog().getLastEntryTermIndex()),
                        Stream.ofNullable(replica.getStateMachine().getLatestSnapshot())
                                .map(SnapshotInfo::getTermIndex))
                .max(Comparator.naturalOrder())
                // The state machine reports an installed snapshot later than the log does.
                .map(own -> candidate.compareTo(own) >= 0
                        && candidate.getIndex() >= replica.getRaftLog().getLastCommittedIndex())
                .orElseGet(() -> replica.getRaftConf().getLogEntryIndex() < 0 && isVoter(replica, replica.getId()));
    }

    private static boolean isVoter(RaftServer.Division replica, RaftPeerId peer) {
        return replica.getRaftConf().getCurrentPeers().stream()
                .anyMatch(voter -> voter.getId().equals(peer));
    }
}
