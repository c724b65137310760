package io.sluice.client.fake;

import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.CompareReplicasRequest;
import io.sluice.api.v1.CompareReplicasResponse;
import io.sluice.api.v1.DescribePlacementResponse;
import io.sluice.api.v1.DescribeTierResponse;
import io.sluice.api.v1.EncryptionServiceGrpc;
import io.sluice.api.v1.ListEncryptionKeysResponse;
import io.sluice.api.v1.ListNodesRequest;
import io.sluice.api.v1.ListNodesResponse;
import io.sluice.api.v1.ListTabletsRequest;
import io.sluice.api.v1.ListTabletsResponse;
import io.sluice.api.v1.NodeStatus;
import io.sluice.api.v1.PlacementServiceGrpc;
import io.sluice.api.v1.ReplicaDigest;
import io.sluice.api.v1.ReplicaStatus;
import io.sluice.api.v1.ReplicaVerdict;
import io.sluice.api.v1.TabletStatus;
import io.sluice.api.v1.TierServiceGrpc;
import java.util.List;

/** Two tablets, the second of which the leader leads, or nobody when there is none. */
final class FakeAdminService extends AdminServiceGrpc.AdminServiceImplBase {
    private final FakeCluster cluster;

    FakeAdminService(FakeCluster cluster) {
        this.cluster = cluster;
    }

    /** The other services that {@code sluice status} asks. They have nothing to report. */
    static List<ServerServiceDefinition> emptyReports() {
        return List.of(
                answering(
                        PlacementServiceGrpc.getDescribePlacementMethod(),
                        DescribePlacementResponse.newBuilder()
                                .setBalancing(true)
                                .setSettled(true)
                                .build()),
                answering(
                        EncryptionServiceGrpc.getListEncryptionKeysMethod(),
                        ListEncryptionKeysResponse.getDefaultInstance()),
                answering(TierServiceGrpc.getDescribeTierMethod(), DescribeTierResponse.getDefaultInstance()));
    }

    private static <Q, R> ServerServiceDefinition answering(MethodDescriptor<Q, R> method, R response) {
        return ServerServiceDefinition.builder(String.valueOf(method.getServiceName()))
                .addMethod(method, ServerCalls.asyncUnaryCall((request, out) -> {
                    out.onNext(response);
                    out.onCompleted();
                }))
                .build();
    }

    @Override
    public void listNodes(ListNodesRequest request, StreamObserver<ListNodesResponse> out) {
        ListNodesResponse.Builder response = ListNodesResponse.newBuilder().setClusterId("fake");
        for (FakeNode node : cluster.nodes()) {
            response.addNodes(NodeStatus.newBuilder()
                    .setNodeId(node.id())
                    .setGrpcAddress(node.address())
                    .setReachable(node.alive())
                    .setUptimeMillis(node.uptimeMillis())
                    .setTabletsHeld(2)
                    .setVersion("1")
                    .setFormat(cluster.format())
                    .setMemberState("ACTIVE")
                    .setDiskBytes(FakeCluster.DISK_BYTES)
                    .setDiskFreeBytes(cluster.diskFreeBytes())
                    .setSlowDisk(cluster.hasSlowDisk(node) ? "a sync took 400 ms" : "")
                    .setUnfitToLead(cluster.hasBadNetwork(node) ? "probes to n1 fail" : "")
                    .setClockDifferenceMillis(node.id().equals("n2") ? 3_600_000 : 2));
        }
        out.onNext(response.build());
        out.onCompleted();
    }

    @Override
    public void listTablets(ListTabletsRequest request, StreamObserver<ListTabletsResponse> out) {
        FakeNode leader = cluster.leader();
        ListTabletsResponse.Builder response = ListTabletsResponse.newBuilder();
        for (int i = 0; i < 2; i++) {
            TabletStatus.Builder tablet = TabletStatus.newBuilder()
                    .setTabletId(i)
                    .setLeaderNodeId(leader == null ? "" : leader.id())
                    .setTerm(1);
            for (FakeNode node : cluster.nodes()) {
                tablet.addReplicas(ReplicaStatus.newBuilder()
                        .setNodeId(node.id())
                        .setReachable(node.alive() && cluster.hasReplicas(node))
                        .setRole(node == leader ? "LEADER" : "FOLLOWER"));
            }
            response.addTablets(tablet);
        }
        out.onNext(response.build());
        out.onCompleted();
    }

    /** The replicas of the second tablet are what the cluster was told; all others are equal. */
    @Override
    public void compareReplicas(CompareReplicasRequest request, StreamObserver<CompareReplicasResponse> out) {
        CompareReplicasResponse.Builder response = CompareReplicasResponse.newBuilder()
                .setVerdict(request.getTabletId() == 1 ? cluster.verdict() : ReplicaVerdict.REPLICA_VERDICT_EQUAL);
        for (FakeNode node : cluster.nodes()) {
            response.addReplicas(ReplicaDigest.newBuilder()
                    .setNodeId(node.id())
                    .setTerm(2)
                    .setIndex(9)
                    .setRows(3)
                    .setSha256("0123456789abcdef".repeat(4)));
        }
        out.onNext(response.build());
        out.onCompleted();
    }
}
