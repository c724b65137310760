package io.sluice.client;

import io.sluice.api.v1.AddNodeRequest;
import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.ClusterServiceGrpc;
import io.sluice.api.v1.FinalizeUpgradeRequest;
import io.sluice.api.v1.ListNodesRequest;
import io.sluice.api.v1.MoveNodeRequest;
import io.sluice.api.v1.NodeLocation;
import io.sluice.api.v1.RemoveNodeRequest;
import io.sluice.api.v1.ReplaceNodeRequest;
import java.time.Duration;
import java.util.List;

/**
 * Changes the members of a cluster, and ends upgrades. A change goes on in the cluster after its call has returned the
 * new epoch; {@link #list} shows how far it is.
 */
public final class MemberClient {
    private static final Duration WORK = Duration.ofSeconds(12);

    private final PromptCalls calls;

    MemberClient(PromptCalls calls) {
        this.calls = calls;
    }

    /** Where a node listens. An empty host and a port of 0 stand for the present or the default value. */
    public record Location(String nodeId, String host, int grpcPort, int httpPort, int peerPort, int raftPort) {}

    /**
     * A member.
     *
     * @param state ACTIVE, EXPECTED, JOINING, LEAVING or REPLACING
     * @param tabletsVoting tablets whose leader confirms that it votes
     */
    public record Member(
            String nodeId,
            String state,
            boolean reachable,
            String grpcAddress,
            String peerAddress,
            int tabletsVoting) {}

    /** The members after {@code epoch} changes. */
    public record Members(long epoch, List<Member> members) {
        public Members {
            members = List.copyOf(members);
        }
    }

    public Members list() {
        var answer =
                calls.work(AdminServiceGrpc.getListNodesMethod(), ListNodesRequest.getDefaultInstance(), Duration.ZERO);
        return new Members(
                answer.getEpoch(),
                answer.getNodesList().stream()
                        .map(node -> new Member(
                                node.getNodeId(),
                                node.getMemberState().isEmpty() ? "ACTIVE" : node.getMemberState(),
                                node.getReachable(),
                                node.getGrpcAddress(),
                                node.getPeerAddress(),
                                node.getTabletsVoting()))
                        .toList());
    }

    /** Adds a node, which joins when it runs with an empty data directory. */
    public long add(Location node) {
        return calls.work(
                        ClusterServiceGrpc.getAddNodeMethod(),
                        AddNodeRequest.newBuilder().setNode(wire(node)).build(),
                        WORK)
                .getEpoch();
    }

    /** Removes a node, which then stops by itself. */
    public long remove(String nodeId) {
        return calls.work(
                        ClusterServiceGrpc.getRemoveNodeMethod(),
                        RemoveNodeRequest.newBuilder().setNodeId(nodeId).build(),
                        WORK)
                .getEpoch();
    }

    /** Lets a node that has lost its data join again. */
    public long replace(Location node) {
        return calls.work(
                        ClusterServiceGrpc.getReplaceNodeMethod(),
                        ReplaceNodeRequest.newBuilder().setNode(wire(node)).build(),
                        WORK)
                .getEpoch();
    }

    /** Records a node's new address, which is used once the node answers there. */
    public long move(Location node) {
        return calls.work(
                        ClusterServiceGrpc.getMoveNodeMethod(),
                        MoveNodeRequest.newBuilder().setNode(wire(node)).build(),
                        WORK)
                .getEpoch();
    }

    /** Raises the data format and returns it. Earlier releases cannot start afterwards. */
    public int finalizeUpgrade() {
        return calls.work(
                        ClusterServiceGrpc.getFinalizeUpgradeMethod(),
                        FinalizeUpgradeRequest.getDefaultInstance(),
                        WORK)
                .getFormat();
    }

    private static NodeLocation wire(Location node) {
        return NodeLocation.newBuilder()
                .setNodeId(node.nodeId())
                .setHost(node.host())
                .setGrpcPort(node.grpcPort())
                .setHttpPort(node.httpPort())
                .setPeerPort(node.peerPort())
                .setRaftPort(node.raftPort())
                .build();
    }
}
