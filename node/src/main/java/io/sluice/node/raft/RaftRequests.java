package io.sluice.node.raft;

import io.sluice.node.model.Generation;
import io.sluice.node.model.PeerId;
import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.raft.ratis.Candidacies;
import io.sluice.node.raft.ratis.CommitGuard;
import io.sluice.node.raft.ratis.ConfigurationGuard;
import io.sluice.node.raft.ratis.Elections;
import io.sluice.node.raft.ratis.GroupIds;
import io.sluice.node.raft.ratis.ResponseFilter;
import io.sluice.node.raft.ratis.Truncations;
import io.sluice.node.raft.transport.RequestHandler;
import io.sluice.node.raft.transport.SerialExecutors;
import io.sluice.node.storage.file.StoreFailure;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.function.CheckedSupplier;

/**
 * Checks the requests of other nodes, and hands them to this node's replicas. Ratis takes the replica's lock for each,
 * and may sync under it, so they leave the event loop.
 *
 * <p>All requests of a replica run in one order, because Ratis checks a request under that lock, but changes the log
 * after it. A request begins when the one before has put its entries into the log in memory, which is what votes
 * compare. {@link Candidacies} keeps the replica's own elections out of that order's steps.
 */
final class RaftRequests implements RequestHandler {
    /** A leader has eight appends in flight, and a few heartbeats may be among them. */
    private static final int WAITING_BEFORE_ENTRIES_MAX = 12;

    private static final int WAITING_MAX = 64;

    private final ByteString self;
    private final Elections elections = new Elections();
    private final ConfigurationGuard configurations = new ConfigurationGuard();
    private final SerialExecutors<RaftGroupId> executors;
    private final Candidacies candidacies;
    private final Function<RaftGroupId, Optional<TabletStateMachine>> replicas;
    private final Predicate<RaftGroupId> opening;

    /** Neither function may block. */
    RaftRequests(
            PeerId self,
            Executor threads,
            Candidacies candidacies,
            Function<RaftGroupId, Optional<TabletStateMachine>> replicas,
            Predicate<RaftGroupId> opening) {
        this.self = GroupIds.peerId(self).toByteString();
        this.executors = new SerialExecutors<>(threads);
        this.candidacies = candidacies;
        this.replicas = replicas;
        this.opening = opening;
    }

    @Override
    public CompletableFuture<? extends MessageLite> handle(MessageLite request) {
        RaftRpcRequestProto header = header(request);
        if (!header.getReplyId().equals(self)) {
            // Ratis does not check this. A node at another's former address would acknowledge entries in its name.
            return refusal("this is " + self.toStringUtf8());
        }
        RaftGroupId group = RaftGroupId.valueOf(header.getRaftGroupId().getId());
        if (replicas.apply(group).isEmpty()) {
            return refusal("this node has no such replica");
        }
        int waitingMax = hasEntries(request) ? WAITING_BEFORE_ENTRIES_MAX : WAITING_MAX;
        return executors.submit(group, waitingMax, () -> deliver(group, request));
    }

    private CompletableFuture<? extends MessageLite> deliver(RaftGroupId group, MessageLite request)
            throws IOException {
        TabletStateMachine machine = replicas.apply(group).orElse(null);
        RaftServer.Division replica = machine == null ? null : machine.division();
        if (machine == null || replica == null) {
            return refusal("the replica is not open");
        }
        if (request instanceof AppendEntriesRequestProto append) {
            // Heartbeats always pass, so no election starts and the leader does not step down.
            return hasEntries(append) && machine.refusesAppends()
                    ? refusal("the replica has too many entries to apply")
                    : inTerm(replica, append.getLeaderTerm(), () -> append(machine, replica, append));
        }
        if (request instanceof InstallSnapshotRequestProto install) {
            // Ratis would mark the installation as running, fail, and never begin another.
            return opening.test(group)
                    ? refusal("the replica is being created")
                    : CompletableFuture.completedFuture(inTerm(
                            replica, install.getLeaderTerm(), () -> configurations.installSnapshot(replica, install)));
        }
        if (machine.getLifeCycleState() != LifeCycle.State.RUNNING) {
            // Ratis has purged the log, and knows no last entry until the snapshot is open.
            return refusal("the replica is installing a snapshot, or is not running");
        }
        return CompletableFuture.completedFuture(
                request instanceof RequestVoteRequestProto vote
                        ? vote(replica, vote)
                        : replica.getRaftServer().startLeaderElection((StartLeaderElectionRequestProto) request));
    }

    /** Runs a request that can make the replica a follower in a term. One of an earlier term changes nothing. */
    private <R> R inTerm(RaftServer.Division replica, long term, CheckedSupplier<R, IOException> request)
            throws IOException {
        requireGeneration(replica, term);
        if (term < replica.getInfo().getCurrentTerm()) {
            return request.get();
        }
        return candidacies.whileSuspended(replica, () -> {
            R reply = request.get();
            elections.storeTerm(replica);
            return reply;
        });
    }

    private CompletableFuture<AppendEntriesReplyProto> append(
            TabletStateMachine machine, RaftServer.Division replica, AppendEntriesRequestProto append)
            throws IOException {
        // A snapshot can be of a later term than the replica has heard of.
        long latestTerm =
                Math.max(replica.getInfo().getCurrentTerm(), machine.applied().term());
        if (append.getLeaderTerm() >= latestTerm) {
            requireSameHistory(machine, append);
        }
        boolean truncates = Truncations.replacesEntries(replica.getRaftLog(), append);
        CompletableFuture<AppendEntriesReplyProto> reply = configurations.append(replica, CommitGuard.limit(append));
        if (truncates) {
            Truncations.await(replica, reply);
        }
        return reply.thenApply(answer -> ResponseFilter.filter(replica, append, answer));
    }

    /**
     * Every leader has every applied entry. If one does not, Ratis and that leader would refuse each other for ever, so
     * the replica is closed and copied from another. For a request of a leader that is not known to be deposed.
     */
    private static void requireSameHistory(TabletStateMachine machine, AppendEntriesRequestProto append)
            throws IOException {
        LogPosition applied = machine.applied();
        if (append.hasPreviousLog()) {
            requireSameHistory(machine, applied, TermIndex.valueOf(append.getPreviousLog()));
        }
        for (LogEntryProto entry : append.getEntriesList()) {
            requireSameHistory(machine, applied, TermIndex.valueOf(entry));
        }
    }

    private static void requireSameHistory(TabletStateMachine machine, LogPosition applied, TermIndex leaders)
            throws IOException {
        if (applied.contradicts(LogPosition.of(leaders))) {
            IOException finding = new IOException("the replica has applied entry " + applied
                    + ", but its leader has entry " + LogPosition.of(leaders)
                    + "; writes that were acknowledged with the former may be lost");
            machine.failures().accept(StoreFailure.damaged("the replicas differ", finding));
            throw finding;
        }
    }

    private RequestVoteReplyProto vote(RaftServer.Division replica, RequestVoteRequestProto request)
            throws IOException {
        long term = request.getCandidateTerm();
        if (request.getPreVote()) {
            requireGeneration(replica, term);
            return decideVote(replica, request);
        }
        if (replica.getInfo().isCandidate() && term == replica.getInfo().getCurrentTerm()) {
            throw new IOException("the replica is a candidate in that term"); // and may still win it
        }
        return inTerm(replica, term, () -> decideVote(replica, request));
    }

    private RequestVoteReplyProto decideVote(RaftServer.Division replica, RequestVoteRequestProto request)
            throws IOException {
        Optional<RequestVoteReplyProto> own = elections.vote(replica, request);
        return own.isPresent()
                ? own.get()
                : ResponseFilter.filter(replica, replica.getRaftServer().requestVote(request));
    }

    /** Any response would tell a replica of an abandoned tablet a term in which it could replace the new leader. */
    private static void requireGeneration(RaftServer.Division replica, long term) throws IOException {
        if (Generation.of(replica.getInfo().getCurrentTerm()) != Generation.of(term)) {
            throw new IOException("the replica is of another generation");
        }
    }

    private static boolean hasEntries(MessageLite request) {
        return request instanceof AppendEntriesRequestProto append && append.getEntriesCount() > 0;
    }

    private static RaftRpcRequestProto header(MessageLite request) {
        if (request instanceof AppendEntriesRequestProto append) {
            return append.getServerRequest();
        }
        if (request instanceof InstallSnapshotRequestProto install) {
            return install.getServerRequest();
        }
        return request instanceof RequestVoteRequestProto vote
                ? vote.getServerRequest()
                : ((StartLeaderElectionRequestProto) request).getServerRequest();
    }

    private static CompletableFuture<MessageLite> refusal(String reason) {
        return CompletableFuture.failedFuture(new IOException(reason));
    }
}
