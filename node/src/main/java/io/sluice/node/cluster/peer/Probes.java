package io.sluice.node.cluster.peer;

import com.google.protobuf.ByteString;
import io.sluice.node.model.NodeId;
import io.sluice.node.raft.transport.RaftConnections;
import io.sluice.node.raft.transport.Traffic;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusRequest;
import io.sluice.peer.v1.StatusResponse;
import java.io.IOException;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Tests whether another node can be called with full-sized packets both ways. Probes have connections of their own: on
 * a shared one they would wait behind other data on a narrow line, and block small calls if large packets are lost.
 */
public final class Probes implements AutoCloseable {
    /** How long a probe may take. */
    public static final long TIMEOUT_MILLIS = 2_000;

    /** More than a jumbo frame. */
    private static final int PADDING_BYTES = 10_000;

    private static final StatusRequest BRIEF =
            StatusRequest.newBuilder().setBrief(true).build();
    private static final StatusRequest PADDED =
            BRIEF.toBuilder().setPadding(padding()).build();

    private final Members members;
    private final PeerChannels own;
    private final RaftConnections raft;

    /** How a probe has ended. */
    public enum Outcome {
        ANSWERED,
        CALL_FAILED,
        /** Calls get through, but a connection of Raft does not. */
        RAFT_FAILED
    }

    /** @param own connections that nothing else uses; they are closed with this */
    public Probes(Members members, PeerChannels own, RaftConnections raft) {
        this.members = members;
        this.own = own;
        this.raft = raft;
    }

    /** The response to a request for a brief status. */
    public static StatusResponse brief(StatusResponse status, StatusRequest request) {
        StatusResponse.Builder brief = StatusResponse.newBuilder()
                .setFitness(status.getFitness().toBuilder().clearReason())
                .setDiskLow(status.getDiskLow())
                .setSyncMicros(status.getSyncMicros())
                .setPadding(request.getPadding());
        status.getReplicasList().stream()
                .filter(ReplicaReport::getReady)
                .forEach(led ->
                        brief.addReplicasBuilder().setTablet(led.getTablet()).setReady(true));
        return brief.build();
    }

    /**
     * Never fails, and ends within {@link #TIMEOUT_MILLIS}.
     *
     * @param ofRaft the connections of Raft to test too
     */
    public CompletableFuture<Outcome> probe(NodeId node, Set<Traffic> ofRaft) {
        // A member that is removed meanwhile has no address.
        return CompletableFuture.completedFuture(node)
                .thenCompose(member -> send(member, ofRaft))
                .exceptionally(failure -> Outcome.CALL_FAILED);
    }

    /** Has the next probe open a new connection. A firewall may refuse those, and let the established ones pass. */
    public void disconnect(NodeId node) {
        own.discard(node);
    }

    private CompletableFuture<Outcome> send(NodeId node, Set<Traffic> ofRaft) {
        own.closeOutdated();
        PeerChannel channel = own.to(node);
        CompletableFuture<?>[] raftCalls = ofRaft.stream()
                .map(traffic -> overRaft(node, traffic, traffic == Traffic.ENTRIES ? PADDED : BRIEF))
                .toArray(CompletableFuture<?>[]::new);
        return channel.status(PADDED, TIMEOUT_MILLIS)
                .thenCompose(answer -> CompletableFuture.allOf(raftCalls)
                        .handle((answers, failure) -> failure == null ? Outcome.ANSWERED : Outcome.RAFT_FAILED))
                .exceptionally(failure -> {
                    // TCP would repeat the lost packets ever more rarely, and so hide the end of the fault.
                    own.discard(node, channel);
                    return Outcome.CALL_FAILED;
                });
    }

    /** Asks for a brief status on the way of Raft's heartbeats, which is open as long as this node can lead. */
    public CompletableFuture<StatusResponse> askBriefly(NodeId node) {
        return overRaft(node, Traffic.CONTROL, BRIEF);
    }

    private CompletableFuture<StatusResponse> overRaft(NodeId node, Traffic traffic, StatusRequest request) {
        return members.raftPeers()
                .find(node)
                .map(peer -> StatusRequests.overRaft(raft, peer, traffic, request)
                        .orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS))
                .orElseGet(() -> CompletableFuture.failedFuture(new IOException(node + " is no member")));
    }

    /** A tunnel cannot compress it. */
    private static ByteString padding() {
        byte[] bytes = new byte[PADDING_BYTES];
        new Random(0).nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    @Override
    public void close() {
        own.close();
    }
}
