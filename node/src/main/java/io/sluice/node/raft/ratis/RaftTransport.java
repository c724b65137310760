package io.sluice.node.raft.ratis;

import io.sluice.node.model.PeerId;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.transport.Method;
import io.sluice.node.raft.transport.RaftConnections;
import io.sluice.node.raft.transport.RequestHandler;
import io.sluice.node.raft.transport.Traffic;
import io.sluice.node.raft.transport.TransportServer;
import io.sluice.node.raft.transport.TransportThreads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/** Plugs the node's connections into Ratis, in the place of its gRPC transport. */
public final class RaftTransport implements ServerFactory, RaftServerRpc, RaftServerAsynchronousProtocol {
    private static final long VOTE_MILLIS = 2_000;

    private final RaftConfig config;
    private final TransportThreads threads;
    private final RaftConnections connections;
    private final RequestHandler requests;
    private final TransportServer server;
    private final Candidacies candidacies = new Candidacies();

    /** Those of the latest term in which this node led each group. */
    private final Map<RaftGroupMemberId, FollowerInfo> followers = new ConcurrentHashMap<>();

    public RaftTransport(RaftConfig config, BiFunction<Executor, Candidacies, RequestHandler> newHandler) {
        this.config = config;
        this.threads = new TransportThreads();
        this.connections = new RaftConnections(config, threads);
        this.requests = newHandler.apply(threads.blocking(), candidacies);
        this.server = new TransportServer(config, threads, requests);
    }

    public static RaftTransport of(RaftServer.Division replica) {
        return (RaftTransport) replica.getRaftServer().getServerRpc();
    }

    /** Makes Ratis use this object, and returns the parameters for its server. */
    public Parameters register(RaftProperties settings) {
        RaftConfigKeys.Rpc.setType(settings, getRpcType());
        Parameters parameters = new Parameters();
        parameters.put(RaftTransport.class.getName(), this, RaftTransport.class);
        return parameters;
    }

    public RaftConnections connections() {
        return connections;
    }

    /** The only way for a request into a replica of this node. */
    public RequestHandler requests() {
        return requests;
    }

    public Candidacies candidacies() {
        return candidacies;
    }

    public TransportServer server() {
        return server;
    }

    @Override
    public RpcType getRpcType() {
        return new Type();
    }

    @Override
    public RaftServerRpc newRaftServerRpc(RaftServer raft) {
        return this;
    }

    @Override
    public LogAppender newLogAppender(RaftServer.Division replica, LeaderState leader, FollowerInfo follower) {
        RaftGroupId group = replica.getMemberId().getGroupId();
        followers.put(RaftGroupMemberId.valueOf(follower.getId(), group), follower);
        LeavingVoterLast order = new LeavingVoterLast(
                peer -> peer.equals(replica.getId()) ? replica.getRaftLog().getFlushIndex() : matchIndex(peer, group));
        return new FollowerAppender(replica, leader, follower, connections, new EntryReader(replica), order);
    }

    private long matchIndex(RaftPeerId peer, RaftGroupId group) {
        FollowerInfo follower = followers.get(RaftGroupMemberId.valueOf(peer, group));
        return follower == null ? -1 : follower.getMatchIndex();
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        return await(candidacies.ask(request, () -> call(request.getServerRequest(), Method.VOTE, request)));
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return await(call(request.getServerRequest(), Method.START_ELECTION, request));
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) {
        throw new UnsupportedOperationException("only FollowerAppender sends entries");
    }

    @Override
    public CompletableFuture<AppendEntriesReplyProto> appendEntriesAsync(AppendEntriesRequestProto request) {
        throw new UnsupportedOperationException("only FollowerAppender sends entries");
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) {
        throw new UnsupportedOperationException("only FollowerAppender asks for snapshots");
    }

    /** Refuses the read of a leader that has just stepped down. Its caller routes it again. */
    @Override
    public CompletableFuture<ReadIndexReplyProto> readIndexAsync(ReadIndexRequestProto request) {
        return CompletableFuture.completedFuture(ReadIndexReplyProto.getDefaultInstance());
    }

    @Override
    public RaftServerAsynchronousProtocol async() {
        return this;
    }

    private <Q extends MessageLite, R extends MessageLite> CompletableFuture<R> call(
            RaftRpcRequestProto header, Method<Q, R> method, Q request) {
        return connections.call(PeerId.parse(header.getReplyId().toStringUtf8()), Traffic.CONTROL, method, request);
    }

    private static <R> R await(CompletableFuture<R> reply) throws IOException {
        try {
            return reply.get(VOTE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("a request of an election failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("a request of an election was interrupted");
        }
    }

    /** The connections follow the members' addresses, not those in the log. */
    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {}

    /** A connection that has ended is replaced at the next call. */
    @Override
    public void handleException(RaftPeerId peer, Exception cause, boolean reconnect) {}

    /** Ratis only shows it. */
    @Override
    public InetSocketAddress getInetSocketAddress() {
        return new InetSocketAddress(config.peers().get().own().peerPort());
    }

    /** The peer port belongs to the layer above, which hands its connections to {@link #server}. */
    @Override
    public void start() {}

    /** Can be repeated. */
    @Override
    public void close() {
        connections.close();
        threads.close();
    }

    /** Ratis instantiates this class by name. */
    static final class Type implements RpcType {
        @Override
        public String name() {
            return Type.class.getName();
        }

        @Override
        public RpcFactory newFactory(Parameters parameters) {
            return parameters.getNonNull(RaftTransport.class.getName(), RaftTransport.class);
        }
    }
}
