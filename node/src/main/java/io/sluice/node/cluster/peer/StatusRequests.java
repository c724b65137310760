package io.sluice.node.cluster.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import io.sluice.node.command.codec.MembershipCodec;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.raft.transport.Method;
import io.sluice.node.raft.transport.RaftConnections;
import io.sluice.node.raft.transport.Traffic;
import io.sluice.peer.v1.StatusRequest;
import io.sluice.peer.v1.StatusResponse;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * Chooses the way of each periodic request for a status. It travels with Raft's heartbeats, which costs least. But
 * while calls are forwarded to a node, and after any failure, it takes their connection, so that it tells whether they
 * can get through.
 */
final class StatusRequests {
    private final Members members;
    private final RaftConnections raft;

    /** The nodes that have answered their last request. */
    private final Map<NodeId, PeerId> answering = new ConcurrentHashMap<>();

    StatusRequests(Members members, RaftConnections raft) {
        this.members = members;
        this.raft = raft;
    }

    CompletableFuture<StatusResponse> ask(NodeId node, PeerChannel forwarding, long timeoutMillis) {
        StatusRequest request = StatusRequest.newBuilder()
                .setMember(MembershipCodec.toRecord(members.address(members.self())))
                .build();
        PeerId peer = answering.remove(node);
        if (!forwarding.hasBeenIdle() || peer == null) {
            return forwarding.status(request, timeoutMillis);
        }
        return overRaft(raft, peer, Traffic.CONTROL, request);
    }

    static CompletableFuture<StatusResponse> overRaft(
            RaftConnections raft, PeerId peer, Traffic traffic, StatusRequest request) {
        BytesValue bytes = BytesValue.of(UnsafeByteOperations.unsafeWrap(request.toByteArray()));
        return raft.call(peer, traffic, Method.STATUS, bytes).thenApply(StatusRequests::parse);
    }

    /** Records the answer of the member that was meant. */
    void answered(NodeId node, StatusResponse status) {
        answering.put(node, new PeerId(node, status.getIncarnation()));
    }

    private static StatusResponse parse(BytesValue reply) {
        try {
            return StatusResponse.parseFrom(reply.getValue().toByteArray());
        } catch (InvalidProtocolBufferException e) {
            throw new CompletionException(e);
        }
    }
}
