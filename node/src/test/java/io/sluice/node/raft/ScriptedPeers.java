package io.sluice.node.raft;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;

import io.sluice.node.model.NodeId;
import io.sluice.node.raft.api.RaftParts;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.ProtoUtils;

/** Plays the two other nodes to one real replica: n2 as its leader, and n3 as a candidate. */
record ScriptedPeers(TestCluster cluster) {
    static final NodeId REAL = new NodeId("n1");

    static ScriptedPeers start(TestCluster cluster) throws IOException {
        return start(cluster, cluster.parts(REAL));
    }

    static ScriptedPeers start(TestCluster cluster, RaftParts parts) throws IOException {
        cluster.start(REAL, LIMITS, parts);
        cluster.host(REAL).create(TABLET, List.copyOf(cluster.peers.keySet())).join();
        return new ScriptedPeers(cluster);
    }

    RaftServer.Division replica() {
        return cluster.division(REAL);
    }

    /** Sends entries of the leader's own term, up to an index. Before the first entry, {@code previous} is at -1. */
    CompletableFuture<AppendEntriesReplyProto> append(long term, TermIndex previous, long lastIndex, long commit) {
        var request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header("n2"))
                .setLeaderTerm(term)
                .setLeaderCommit(commit);
        if (previous.getIndex() >= 0) {
            request.setPreviousLog(previous.toProto());
        }
        for (long index = previous.getIndex() + 1; index <= lastIndex; index++) {
            request.addEntries(entry(term, index));
        }
        return send(request.build(), AppendEntriesReplyProto.class);
    }

    CompletableFuture<RequestVoteReplyProto> askForVote(long term, TermIndex last) {
        var request = RequestVoteRequestProto.newBuilder()
                .setServerRequest(header("n3"))
                .setCandidateTerm(term)
                .setCandidateLastEntry(last.toProto());
        return send(request.build(), RequestVoteReplyProto.class);
    }

    CompletableFuture<InstallSnapshotReplyProto> requestSnapshot(String leader, long term, TermIndex leadersFirst) {
        var request = InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(header(leader))
                .setLeaderTerm(term);
        request.getNotificationBuilder().setFirstAvailableTermIndex(leadersFirst.toProto());
        return send(request.build(), InstallSnapshotReplyProto.class);
    }

    private <R> CompletableFuture<R> send(MessageLite request, Class<R> reply) {
        return cluster.host(REAL).transport().requests().handle(request).thenApply(reply::cast);
    }

    /** The first entry names the voters, as in a real log. The others change nothing. */
    private LogEntryProto entry(long term, long index) {
        var entry = LogEntryProto.newBuilder().setTerm(term).setIndex(index);
        if (index == 0) {
            entry.getConfigurationEntryBuilder()
                    .addAllPeers(
                            ProtoUtils.toRaftPeerProtos(replica().getRaftConf().getCurrentPeers()));
        } else {
            entry.getMetadataEntryBuilder().setCommitIndex(-1);
        }
        return entry.build();
    }

    private RaftRpcRequestProto header(String sender) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(RaftPeerId.valueOf(sender).toByteString())
                .setReplyId(replica().getId().toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                        replica().getMemberId().getGroupId()))
                .build();
    }
}
