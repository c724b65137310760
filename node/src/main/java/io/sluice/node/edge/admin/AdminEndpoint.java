package io.sluice.node.edge.admin;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.AddTabletsRequest;
import io.sluice.api.v1.AddTabletsResponse;
import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.CompareReplicasRequest;
import io.sluice.api.v1.CompareReplicasResponse;
import io.sluice.api.v1.DrainNodeRequest;
import io.sluice.api.v1.DrainNodeResponse;
import io.sluice.api.v1.ListNodesRequest;
import io.sluice.api.v1.ListNodesResponse;
import io.sluice.api.v1.ListTabletsRequest;
import io.sluice.api.v1.ListTabletsResponse;
import io.sluice.api.v1.ReplicaDigest;
import io.sluice.api.v1.ReplicaVerdict;
import io.sluice.api.v1.TransferLeaderRequest;
import io.sluice.api.v1.TransferLeaderResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.cluster.Administration;
import io.sluice.node.cluster.replica.Comparison;
import io.sluice.node.edge.AccessMode;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.keys.AccessKeyOperations;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Implements {@code AdminService}: cluster status, leadership, tablets and access keys. Does not block. */
public final class AdminEndpoint implements BindableService {
    /** Maximum number of tablets added per call. */
    private static final int ADDED_MAX = 16;

    private final Administration administration;
    private final CallIds ids;
    private final AdminBinder binder;
    private final AccessMode access;

    private final AccessKeyOperations keys;

    /**
     * @param access only reported in the cluster's status
     */
    public AdminEndpoint(
            Administration administration,
            CallIds ids,
            AdminBinder binder,
            AccessMode access,
            AccessKeyOperations keys) {
        this.administration = administration;
        this.ids = ids;
        this.binder = binder;
        this.access = access;

        this.keys = keys;
    }

    @Override
    public ServerServiceDefinition bindService() {
        ServerServiceDefinition.Builder service =
                ServerServiceDefinition.builder(AdminServiceGrpc.getServiceDescriptor());
        binder.unary(service, AdminServiceGrpc.getListNodesMethod(), this::listNodes);
        binder.unary(service, AdminServiceGrpc.getListTabletsMethod(), this::listTablets);
        binder.unary(service, AdminServiceGrpc.getTransferLeaderMethod(), this::transferLeader);
        binder.unary(service, AdminServiceGrpc.getDrainNodeMethod(), this::drainNode);
        binder.unary(service, AdminServiceGrpc.getAddTabletsMethod(), this::addTablets);
        binder.unary(service, AdminServiceGrpc.getCompareReplicasMethod(), this::compareReplicas);
        binder.unary(service, AdminServiceGrpc.getCreateAccessKeyMethod(), keys::create);
        binder.unary(service, AdminServiceGrpc.getListAccessKeysMethod(), keys::list);
        binder.unary(service, AdminServiceGrpc.getDeleteAccessKeyMethod(), keys::delete);
        return service.build();
    }

    private CompletableFuture<ListNodesResponse> listNodes(ApiCall call, ListNodesRequest request) {
        return call.await(administration.nodes(call.deadlineNanos()))
                .thenApply(
                        nodes -> nodes.toBuilder().setAwsAccess(access.name()).build());
    }

    private CompletableFuture<ListTabletsResponse> listTablets(ApiCall call, ListTabletsRequest request) {
        return call.await(administration.tablets(call.deadlineNanos()))
                .thenApply(tablets ->
                        ListTabletsResponse.newBuilder().addAllTablets(tablets).build());
    }

    private CompletableFuture<TransferLeaderResponse> transferLeader(ApiCall call, TransferLeaderRequest request) {
        return AdminBinder.tablet(request.getTabletId())
                .compose(tablet -> AdminBinder.node(request.getNodeId())
                        .compose(node -> call.await(administration.transfer(tablet, node, call.deadlineNanos()))))
                .thenApply(done -> TransferLeaderResponse.getDefaultInstance());
    }

    private CompletableFuture<DrainNodeResponse> drainNode(ApiCall call, DrainNodeRequest request) {
        return AdminBinder.node(request.getNodeId())
                .compose(node -> call.await(administration.drain(node, request.getUndrain(), call.deadlineNanos())))
                .thenApply(transferred -> DrainNodeResponse.newBuilder()
                        .setTransferred(transferred)
                        .build());
    }

    private CompletableFuture<AddTabletsResponse> addTablets(ApiCall call, AddTabletsRequest request) {
        int count = request.getCount();
        if (count < 1 || count > ADDED_MAX) {
            return ApiFailure.future(AdminBinder.invalid(
                    "Value " + count + " for parameter count is invalid. Reason: Must be between 1 and 16."));
        }
        return ids.of(call, request.getRequestId(), ApiOperation.ADD_TABLETS)
                .compose(id -> call.await(administration.addTablets(count, id.only(), call.deadlineNanos())))
                .thenApply(AdminEndpoint::added);
    }

    private static AddTabletsResponse added(List<TabletId> tablets) {
        AddTabletsResponse.Builder response = AddTabletsResponse.newBuilder();
        for (TabletId tablet : tablets) {
            response.addTabletIds(tablet.value());
        }
        return response.build();
    }

    private CompletableFuture<CompareReplicasResponse> compareReplicas(ApiCall call, CompareReplicasRequest request) {
        return AdminBinder.tablet(request.getTabletId())
                .compose(tablet -> call.await(administration.compare(tablet, call.deadlineNanos())))
                .thenApply(AdminEndpoint::compared);
    }

    private static CompareReplicasResponse compared(Comparison comparison) {
        CompareReplicasResponse.Builder response = CompareReplicasResponse.newBuilder()
                .setVerdict(
                        switch (comparison.verdict()) {
                            case EQUAL -> ReplicaVerdict.REPLICA_VERDICT_EQUAL;
                            case DIFFERENT -> ReplicaVerdict.REPLICA_VERDICT_DIFFERENT;
                            case INCOMPARABLE -> ReplicaVerdict.REPLICA_VERDICT_INCOMPARABLE;
                        });
        for (Comparison.Compared replica : comparison.replicas()) {
            ReplicaDigest.Builder shown = response.addReplicasBuilder()
                    .setNodeId(replica.node().value())
                    .setProblem(replica.problem());
            replica.digest()
                    .ifPresent(digest -> shown.setTerm(digest.position().term())
                            .setIndex(digest.position().index())
                            .setRows(digest.state().rows())
                            .setSha256(digest.state().sha256()));
        }
        return response.build();
    }
}
