package io.sluice.node.edge.admin;

import io.sluice.api.v1.CancelRelocationRequest;
import io.sluice.api.v1.CancelRelocationResponse;
import io.sluice.api.v1.RelocateQueueRequest;
import io.sluice.api.v1.RelocateQueueResponse;
import io.sluice.api.v1.Relocation;
import io.sluice.api.v1.RelocationState;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.resource.Names;
import io.sluice.node.cluster.placement.RelocationAdministration;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The calls of PlacementService that begin and cancel the relocation of a queue. */
record RelocationOperations(RelocationAdministration relocations, Router router) {
    private static final List<ResourceKind> STAYING = List.of(ResourceKind.TOPIC, ResourceKind.STREAM);
    private static final int NAME_CHARS_MAX = 256;

    CompletableFuture<RelocateQueueResponse> relocate(ApiCall call, RelocateQueueRequest request) {
        if (!request.getDedicated() && !request.getShared() && !request.hasTabletId()) {
            throw invalid("Say where the queue goes: dedicated, shared or tablet_id.");
        }
        Optional<TabletId> tablet = request.hasTabletId()
                ? Optional.of(AdminBinder.tablet(request.getTabletId()).orThrow())
                : Optional.empty();
        return existingQueue(call, request.getQueue())
                .thenCompose(queue -> relocations.begin(queue, request.getDedicated(), tablet, call.deadlineNanos()))
                .thenApply(begun -> {
                    RelocateQueueResponse.Builder response = RelocateQueueResponse.newBuilder();
                    begun.map(RelocationOperations::shown).ifPresent(response::setRelocation);
                    return response.build();
                });
    }

    CompletableFuture<CancelRelocationResponse> cancel(ApiCall call, CancelRelocationRequest request) {
        return existingQueue(call, request.getQueue())
                .thenCompose(queue -> relocations.cancel(queue, call.deadlineNanos()))
                .thenApply(cancelled -> {
                    CancelRelocationResponse.Builder response = CancelRelocationResponse.newBuilder();
                    cancelled.map(RelocationOperations::shown).ifPresent(response::setRelocation);
                    return response.build();
                });
    }

    static Relocation shown(RelocationAdministration.Report report) {
        var recorded = report.relocation();
        return Relocation.newBuilder()
                .setNumber(recorded.number())
                .setQueueName(recorded.name().name())
                .setAccount(recorded.name().account())
                .setFromTabletId(recorded.source().value())
                .setToTabletId(recorded.target().value())
                .setState(
                        switch (recorded.state()) {
                            case RUNNING, CANCELLING -> RelocationState.RELOCATION_STATE_RUNNING;
                            case COMPLETED -> RelocationState.RELOCATION_STATE_COMPLETED;
                            case CANCELLED -> RelocationState.RELOCATION_STATE_CANCELLED;
                        })
                .setDetail(report.detail())
                .setCopiedBytes(report.copiedBytes())
                .setTotalBytes(recorded.totalBytes())
                .build();
    }

    private CompletableFuture<ResourceName> existingQueue(ApiCall call, String given) {
        Optional<Arn> arn = Arn.parse(given);
        if (arn.filter(one -> !one.service().equals(ResourceKind.QUEUE.service()))
                .isPresent()) {
            throw staying(given + " is not a queue.");
        }
        String account = arn.map(Arn::account).orElse(call.account());
        String name = arn.map(Arn::resource).orElse(given);
        if (!Names.isName(name.replace('.', '-'), NAME_CHARS_MAX) || !Names.isName(account, NAME_CHARS_MAX)) {
            throw invalid("Value for parameter queue is invalid. Reason: Must be the name or the ARN of a queue.");
        }
        ResourceName queue = new ResourceName(ResourceKind.QUEUE, account, name);
        return exists(call, queue)
                .thenCompose(found -> found
                        ? CompletableFuture.completedFuture(queue)
                        : Futures.map(STAYING, kind -> exists(call, new ResourceName(kind, account, name)))
                                .thenApply(others -> {
                                    throw others.contains(true)
                                            ? staying(name + " is a "
                                                    + STAYING.get(others.indexOf(true))
                                                            .noun() + ".")
                                            : new ApiFailure(
                                                    ErrorShape.RESOURCE_NOT_FOUND, "there is no queue " + name);
                                }));
    }

    private CompletableFuture<Boolean> exists(ApiCall call, ResourceName name) {
        return router.locate(name, call.deadlineNanos()).thenApply(CatalogReply.Placed.class::isInstance);
    }

    private static ApiFailure staying(String what) {
        return invalid(what + " Only queues can relocate: topics and streams stay where they are.");
    }

    private static ApiFailure invalid(String text) {
        return new ApiFailure(AdminBinder.invalid(text));
    }
}
