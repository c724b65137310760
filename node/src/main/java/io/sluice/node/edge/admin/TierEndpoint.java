package io.sluice.node.edge.admin;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.AcceptTierRequest;
import io.sluice.api.v1.AcceptTierResponse;
import io.sluice.api.v1.CheckTierRequest;
import io.sluice.api.v1.CheckTierResponse;
import io.sluice.api.v1.DeleteTierHoldRequest;
import io.sluice.api.v1.DeleteTierHoldResponse;
import io.sluice.api.v1.DescribeTierResponse;
import io.sluice.api.v1.DetachTierRequest;
import io.sluice.api.v1.DetachTierResponse;
import io.sluice.api.v1.ListTierHoldsRequest;
import io.sluice.api.v1.ListTierHoldsResponse;
import io.sluice.api.v1.ListTierObjectsRequest;
import io.sluice.api.v1.ListTierObjectsResponse;
import io.sluice.api.v1.PutTierHoldRequest;
import io.sluice.api.v1.PutTierHoldResponse;
import io.sluice.api.v1.TierHold;
import io.sluice.api.v1.TierProgress;
import io.sluice.api.v1.TierServiceGrpc;
import io.sluice.api.v1.TieredObject;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.cluster.StatusPoll;
import io.sluice.node.leader.stream.tier.ClusterBlocks;
import io.sluice.node.leader.stream.tier.ClusterBlocks.Cursor;
import io.sluice.node.leader.stream.tier.ClusterBlocks.StoredObject;
import io.sluice.node.leader.stream.tier.ObjectOperations;
import io.sluice.node.leader.stream.tier.TierHolds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Serves TierService.
 *
 * @param settings this node's part of a description
 */
public record TierEndpoint(
        DescribeTierResponse settings,
        ObjectOperations objects,
        StatusPoll statusPoll,
        AdminBinder binder,
        Executor executor)
        implements BindableService {
    private static final int PAGE = 1_000;
    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(3);

    private interface Work {
        Optional<String> on(StoredObject object) throws IOException;
    }

    @Override
    public ServerServiceDefinition bindService() {
        var service = ServerServiceDefinition.builder(TierServiceGrpc.getServiceDescriptor());
        binder.unary(
                service,
                TierServiceGrpc.getDescribeTierMethod(),
                (call, request) -> CompletableFuture.completedFuture(describe()));
        binder.blocking(service, TierServiceGrpc.getListTierObjectsMethod(), executor, this::list);
        binder.blocking(service, TierServiceGrpc.getCheckTierMethod(), executor, this::check);
        binder.blocking(service, TierServiceGrpc.getDetachTierMethod(), executor, this::detach);
        binder.blocking(service, TierServiceGrpc.getAcceptTierMethod(), executor, this::accept);
        binder.blocking(service, TierServiceGrpc.getPutTierHoldMethod(), executor, this::putHold);
        binder.blocking(service, TierServiceGrpc.getListTierHoldsMethod(), executor, this::listHolds);
        binder.blocking(service, TierServiceGrpc.getDeleteTierHoldMethod(), executor, this::deleteHold);
        return service.build();
    }

    private DescribeTierResponse describe() {
        DescribeTierResponse.Builder response = settings.toBuilder();
        statusPoll.latest().forEach((node, status) -> {
            status.getTier().getProblemsList().forEach(problem -> response.addProblems(node + ": " + problem));
            response.addAllNotices(status.getTier().getNoticesList());
        });
        return response.build();
    }

    private ListTierObjectsResponse list(ApiCall call, ListTierObjectsRequest request) {
        ClusterBlocks blocks = objects.tier().blocks();
        ListTierObjectsResponse.Builder response = ListTierObjectsResponse.newBuilder();
        for (StoredObject object : blocks.from(
                cursor(request.getNextToken()),
                request.getAllowUnavailable() ? blocks.router().unavailable() : List.of())) {
            if (response.getObjectsCount() == PAGE) {
                return response.setNextToken(object.cursor().text()).build();
            }
            TieredObject.Builder shown = response.addObjectsBuilder().setKey(object.key());
            object.blocks()
                    .forEach(block -> shown.addRangesBuilder()
                            .setOffset(block.offset())
                            .setSize(block.size())
                            .setCrc32C(block.checksum()));
        }
        return response.build();
    }

    private CheckTierResponse check(ApiCall call, CheckTierRequest request) throws IOException {
        requireTier();
        return CheckTierResponse.newBuilder()
                .setProgress(step(request.getNextToken(), any -> true, objects::check))
                .build();
    }

    private DetachTierResponse detach(ApiCall call, DetachTierRequest request) throws IOException {
        requireTier();
        objects.tier().identity().requireShared();
        return DetachTierResponse.newBuilder()
                .setProgress(step(request.getNextToken(), objects::isBorrowed, objects::detach))
                .build();
    }

    private AcceptTierResponse accept(ApiCall call, AcceptTierRequest request) throws IOException {
        requireTier();
        objects.tier().identity().accept();
        return AcceptTierResponse.getDefaultInstance();
    }

    private PutTierHoldResponse putHold(ApiCall call, PutTierHoldRequest request) throws IOException {
        TierHold hold = request.getHold();
        if (!TierHolds.isName(hold.getName())
                || !hold.getClusterId().equals(settings.getClusterId())
                || hold.getUntilMillis() <= Math.max(0, hold.getFromMillis())) {
            throw new ApiFailure(AdminBinder.invalid("A hold needs a name, this cluster's id, and a span of time."));
        }
        holdsInOwnStore().put(hold);
        return PutTierHoldResponse.getDefaultInstance();
    }

    private ListTierHoldsResponse listHolds(ApiCall call, ListTierHoldsRequest request) throws IOException {
        return ListTierHoldsResponse.newBuilder().addAllHolds(bindingHolds()).build();
    }

    private DeleteTierHoldResponse deleteHold(ApiCall call, DeleteTierHoldRequest request) throws IOException {
        if (bindingHolds().stream().noneMatch(hold -> hold.getName().equals(request.getName()))) {
            throw new ApiFailure(ErrorShape.RESOURCE_NOT_FOUND, "The tier has no such hold on this cluster's objects.");
        }
        objects.tier().holds().delete(request.getName());
        return DeleteTierHoldResponse.getDefaultInstance();
    }

    private List<TierHold> bindingHolds() throws IOException {
        List<String> folders = new ArrayList<>(objects.tier().policy().adoptedClusters());
        folders.add(settings.getClusterId());
        return holdsInOwnStore().on(folders);
    }

    /** A hold in an empty mount point would keep nothing. */
    private TierHolds holdsInOwnStore() throws IOException {
        requireTier();
        objects.tier().identity().requireOwn();
        return objects.tier().holds();
    }

    private TierProgress step(String token, Predicate<StoredObject> wanted, Work work) throws IOException {
        long endNanos = System.nanoTime() + STEP_NANOS;
        TierProgress.Builder progress = TierProgress.newBuilder();
        boolean done = false;
        for (StoredObject object : objects.tier().blocks().from(cursor(token))) {
            if (done) {
                return progress.setNextToken(object.cursor().text()).build();
            }
            if (wanted.test(object)) {
                work.on(object).ifPresent(progress::addProblems);
                progress.setObjects(progress.getObjects() + 1).setBytes(progress.getBytes() + object.bytes());
            }
            done = System.nanoTime() - endNanos > 0 || progress.getProblemsCount() == PAGE;
        }
        return progress.build();
    }

    private void requireTier() {
        if (settings.getLocation().isEmpty()) {
            throw new ApiFailure(ErrorShape.INVALID_STATE, "tier.location is not set on this node.");
        }
    }

    private Cursor cursor(String token) {

        return Cursor.parse(token).orElseThrow(() -> new ApiFailure(AdminBinder.invalid("next_token is invalid.")));
    }
}
