package io.sluice.node.edge.admin;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.AbandonTabletRequest;
import io.sluice.api.v1.AbandonTabletResponse;
import io.sluice.api.v1.CancelReplicaMoveRequest;
import io.sluice.api.v1.CancelReplicaMoveResponse;
import io.sluice.api.v1.DescribePlacementResponse;
import io.sluice.api.v1.MoveReplicaRequest;
import io.sluice.api.v1.MoveReplicaResponse;
import io.sluice.api.v1.PlacementServiceGrpc;
import io.sluice.api.v1.UpdatePlacementRequest;
import io.sluice.api.v1.UpdatePlacementResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.cluster.placement.PlacementAdministration;
import io.sluice.node.cluster.placement.PlacementReport;
import io.sluice.node.cluster.placement.RelocationAdministration;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.edge.rebalance.RelocationPlans;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.item.ItemTable;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Serves PlacementService. */
public record PlacementEndpoint(PlacementAdministration administration, RelocationPlans plans, AdminBinder binder)
        implements BindableService {
    @Override
    public ServerServiceDefinition bindService() {
        var service = ServerServiceDefinition.builder(PlacementServiceGrpc.getServiceDescriptor());
        binder.unary(service, PlacementServiceGrpc.getDescribePlacementMethod(), (call, request) -> describe(call));
        binder.unary(service, PlacementServiceGrpc.getUpdatePlacementMethod(), this::update);
        binder.unary(service, PlacementServiceGrpc.getMoveReplicaMethod(), this::move);
        binder.unary(service, PlacementServiceGrpc.getCancelReplicaMoveMethod(), this::cancel);
        binder.unary(service, PlacementServiceGrpc.getAbandonTabletMethod(), this::abandon);
        var relocations = new RelocationOperations(
                new RelocationAdministration(administration),
                administration.catalog().router());
        binder.unary(service, PlacementServiceGrpc.getRelocateQueueMethod(), relocations::relocate);
        binder.unary(service, PlacementServiceGrpc.getCancelRelocationMethod(), relocations::cancel);
        binder.unary(service, PlacementServiceGrpc.getPlanRelocationsMethod(), plans::plan);
        return service.build();
    }

    private CompletableFuture<DescribePlacementResponse> describe(ApiCall call) {
        return new RelocationAdministration(administration)
                .describe()
                .thenCompose(relocation -> administration
                        .describe(call.deadlineNanos())
                        .thenApply(report -> {
                            DescribePlacementResponse.Builder response = shown(report);
                            relocation.map(RelocationOperations::shown).ifPresent(response::setRelocation);
                            return response.build();
                        }));
    }

    private CompletableFuture<UpdatePlacementResponse> update(ApiCall call, UpdatePlacementRequest request) {
        return administration
                .update(
                        request.hasReplicas() ? Optional.of(request.getReplicas()) : Optional.empty(),
                        request.hasBalancing() ? Optional.of(request.getBalancing()) : Optional.empty(),
                        call.deadlineNanos())
                .thenApply(done -> UpdatePlacementResponse.getDefaultInstance());
    }

    private CompletableFuture<MoveReplicaResponse> move(ApiCall call, MoveReplicaRequest request) {
        return administration
                .move(
                        AdminBinder.tablet(request.getTabletId()).orThrow(),
                        AdminBinder.node(request.getFromNodeId()).orThrow(),
                        AdminBinder.node(request.getToNodeId()).orThrow(),
                        call.deadlineNanos())
                .thenApply(done -> MoveReplicaResponse.getDefaultInstance());
    }

    private CompletableFuture<CancelReplicaMoveResponse> cancel(ApiCall call, CancelReplicaMoveRequest request) {
        return administration
                .cancel(AdminBinder.tablet(request.getTabletId()).orThrow(), call.deadlineNanos())
                .thenApply(done -> CancelReplicaMoveResponse.getDefaultInstance());
    }

    private CompletableFuture<AbandonTabletResponse> abandon(ApiCall call, AbandonTabletRequest request) {
        TabletId tablet = AdminBinder.tablet(request.getTabletId()).orThrow();
        return administration
                .abandon(tablet, request.getAcceptDataLoss(), call.deadlineNanos())
                .thenApply(held -> losses(tablet, held));
    }

    private static AbandonTabletResponse losses(TabletId tablet, CatalogReply.Names held) {
        AbandonTabletResponse.Builder response = AbandonTabletResponse.newBuilder();
        for (ResourceName name : held.names()) {
            String resource = name.kind().name().toLowerCase(Locale.ROOT) + " " + name.name();
            response.addLosses((name.kind().spansTablets() ? "the records in its shards of " : "") + resource
                    + " (account " + name.account() + ")");
        }
        if (held.more()) {
            response.addLosses("further resources");
        }
        if (tablet.equals(ItemTable.TABLET)) {
            response.addLosses("all item tables, such as the lease tables of the KCL");
        }
        return response.build();
    }

    private static DescribePlacementResponse.Builder shown(PlacementReport report) {
        DescribePlacementResponse.Builder response = DescribePlacementResponse.newBuilder()
                .setReplicas(report.placement().replicas())
                .setBalancing(!report.placement().balancingPaused())
                .setSettled(report.settled())
                .addAllWarnings(report.warnings())
                .putAllZones(report.zones());
        report.placement()
                .dedicated()
                .forEach(one -> response.putOwners(one.tablet().value(), one.label()));
        for (PlacementReport.Move move : report.moves()) {
            response.addMovesBuilder()
                    .setTabletId(move.set().tablet().value())
                    .setFromNodeId(name(move.set().outgoing()))
                    .setToNodeId(name(move.set().incoming()))
                    .setCopiedBytes(move.copiedBytes())
                    .setTotalBytes(move.totalBytes())
                    .setState(move.state());
        }
        return response;
    }

    private static String name(Optional<PeerId> peer) {
        return peer.map(one -> one.node().value()).orElse("");
    }
}
