package io.sluice.node.raft;

import io.sluice.node.model.Generation;
import io.sluice.node.model.PeerId;
import io.sluice.node.raft.link.RequestHandler;
import io.sluice.node.raft.link.SerialExecutors;
import io.sluice.node.raft.ratis.CommitGuard;
import io.sluice.node.raft.ratis.ConfigurationGuard;
import io.sluice.node.raft.ratis.Elections;
import io.sluice.node.raft.ratis.GroupIds;
import io.sluice.node.raft.ratis.ResponseFilter;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/**
 * Checks the requests of other nodes, and hands them to this node's replicas. Ratis takes the replica's lock for each,
 * and may sync under it, so they leave the event loop. A replica has two executors: one for what changes its log, and
 * one for heartbeats and votes.
 */
final class RaftRequests implements RequestHandler {
    /** A leader has this many appends in flight. */
    private static final int APPENDS_WAITING_MAX = 8;

    private static final int OTHERS_WAITING_MAX = 64;

    private final ByteString self;
    private final Elections elections = new Elections();
    private final ConfigurationGuard configurations = new ConfigurationGuard();
    private final SerialExecutors<ExecutorKey> executors;
    private final Function<RaftGroupId, Optional<TabletStateMachine>> replicas;
    private final Predicate<RaftGroupId> opening;

    private record ExecutorKey(RaftGroupId group, boolean changesLog) {}

    /** Neither function may block. */
    RaftRequests(
            PeerId self,
            Executor threads,
            Function<RaftGroupId, Optional<TabletStateMachine>> replicas,
            Predicate<RaftGroupId> opening) {
        this.self = GroupIds.peerId(self).toByteString();
        this.executors = new SerialExecutors<>(threads);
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
        boolean changesLog = request instanceof InstallSnapshotRequestProto || hasEntries(request);
        int waitingMax = changesLog ? APPENDS_WAITING_MAX : OTHERS_WAITING_MAX;
        return executors.submit(new ExecutorKey(group, changesLog), waitingMax, () -> deliver(group, request));
    }

    private CompletableFuture<? extends MessageLite> deliver(RaftGroupId group, MessageLite request)
            throws IOException {
        TabletStateMachine machine = replicas.apply(group).orElse(null);
        RaftServer.Division replica = machine == null ? null : machine.division();
        if (machine == null || replica == null) {
            return refusal("the replica is not open");
        }
        if (request instanceof AppendEntriesRequestProto append) {
            requireGeneration(replica, append.getLeaderTerm());
            // Heartbeats always pass, so no election starts and the leader does not step down.
            return hasEntries(append) && machine.refusesAppends()
                    ? refusal("the replica has too many entries to apply")
                    : configurations
                            .append(replica, CommitGuard.limit(append))
                            .thenApply(reply -> ResponseFilter.filter(replica, reply));
        }
        if (request instanceof InstallSnapshotRequestProto install) {
            requireGeneration(replica, install.getLeaderTerm());
            // Ratis would mark the installation as running, fail, and never begin another.
            return opening.test(group)
                    ? refusal("the replica is being created")
                    : CompletableFuture.completedFuture(configurations.installSnapshot(replica, install));
        }
        return CompletableFuture.completedFuture(
                request instanceof RequestVoteRequestProto vote
                        ? vote(replica, vote)
                        : replica.getRaftServer().startLeaderElection((StartLeaderElectionRequestProto) request));
    }

    private RequestVoteReplyProto vote(RaftServer.Division replica, RequestVoteRequestProto request)
            throws IOException {
        requireGeneration(replica, request.getCandidateTerm());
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
