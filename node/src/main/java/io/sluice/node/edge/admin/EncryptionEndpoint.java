package io.sluice.node.edge.admin;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.ActivateEncryptionKeyRequest;
import io.sluice.api.v1.ActivateEncryptionKeyResponse;
import io.sluice.api.v1.EncryptionServiceGrpc;
import io.sluice.api.v1.ListEncryptionKeysResponse;
import io.sluice.api.v1.RetireEncryptionKeyRequest;
import io.sluice.api.v1.RetireEncryptionKeyResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.encryption.KeySurvey;
import io.sluice.node.api.encryption.KeySurveys;
import io.sluice.node.api.encryption.NodeKeys;
import io.sluice.node.cluster.Administration.Refusal;
import io.sluice.node.cluster.MemberAdministration;
import io.sluice.node.cluster.StatusPoll;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.edge.keys.AccessKeyOperations;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.EncryptionKeys;
import io.sluice.node.model.catalog.MemberState;
import io.sluice.peer.v1.StatusResponse;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/** Serves EncryptionService. */
public record EncryptionEndpoint(
        Members members,
        MemberAdministration catalog,
        StatusPoll statusPoll,
        KeySurveys surveys,
        AccessKeyOperations accessKeys,
        AdminBinder binder,
        Executor executor)
        implements BindableService {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    @Override
    public ServerServiceDefinition bindService() {
        var service = ServerServiceDefinition.builder(EncryptionServiceGrpc.getServiceDescriptor());
        binder.unary(
                service,
                EncryptionServiceGrpc.getListEncryptionKeysMethod(),
                (call, request) -> request.getFindUses()
                        ? CompletableFuture.supplyAsync(() -> listWithUses(call), executor)
                        : CompletableFuture.completedFuture(list(statusPoll.latest(), Set.of())));
        binder.blocking(service, EncryptionServiceGrpc.getActivateEncryptionKeyMethod(), executor, this::activate);
        binder.blocking(service, EncryptionServiceGrpc.getRetireEncryptionKeyMethod(), executor, this::retire);
        return service.build();
    }

    private ListEncryptionKeysResponse list(Map<NodeId, StatusResponse> statuses, Set<String> needed) {
        List<String> used = own(statuses).getUsedKeysList();
        Set<String> ids = new LinkedHashSet<>(used);
        statuses.values().forEach(status -> ids.addAll(status.getHeldKeysList()));
        ids.addAll(needed);
        ListEncryptionKeysResponse.Builder response = ListEncryptionKeysResponse.newBuilder();
        for (String id : ids) {
            String inUse = used.indexOf(id) == used.size() - 1 ? "active" : "former";
            String notInUse = needed.contains(id) ? "retired" : "unused";
            response.addKeysBuilder()
                    .setKeyId(id)
                    .setState(used.contains(id) ? inUse : notInUse)
                    .addAllMissingOn(lacking(id, statuses));
        }
        return response.build();
    }

    /** Also finds the keys that were retired although data needs them: by force, or by an earlier release. */
    private ListEncryptionKeysResponse listWithUses(ApiCall call) {
        Map<NodeId, StatusResponse> statuses = statusPoll.latest();
        CatalogReply.Cluster cluster = catalog.describe(call.deadlineNanos());
        if (cluster.encryptionKeys().epoch() <= 1) {
            return list(statuses, Set.of()); // no key but the active one has ever been used
        }
        KeySurvey survey = surveys.complete(cluster);
        ListEncryptionKeysResponse.Builder response = list(statuses, survey.keys()).toBuilder();
        response.getKeysBuilderList().stream()
                .filter(key -> !key.getState().equals("active"))
                .forEach(key -> key.addAllNeededBy(survey.neededBy(key.getKeyId())));
        return response.build();
    }

    private ActivateEncryptionKeyResponse activate(ApiCall call, ActivateEncryptionKeyRequest request) {
        // The operator may have added the key just now.
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(NodeKeys.RELOAD_MILLIS) + POLL_NANOS);
        Map<NodeId, StatusResponse> statuses = statusOfAll();
        statuses.forEach(
                (node, status) -> require(status.getKeyFileError().isEmpty(), node + ": " + status.getKeyFileError()));
        List<String> held = own(statuses).getHeldKeysList();
        require(!held.isEmpty(), "encryption.keyFile is not set on " + members.self());
        String id = request.getKeyId().isEmpty() ? held.get(held.size() - 1) : request.getKeyId();
        require(held.contains(id), "the key file of " + members.self() + " has only the keys " + held);
        require(lacking(id, statuses).isEmpty(), "the key " + id + " is missing on " + lacking(id, statuses));
        change(call, keys -> keys.activating(id));
        accessKeys.encryptSecrets(call.deadlineNanos());
        return ActivateEncryptionKeyResponse.newBuilder().setKeyId(id).build();
    }

    private RetireEncryptionKeyResponse retire(ApiCall call, RetireEncryptionKeyRequest request) {
        List<String> held = own(statusOfAll()).getHeldKeysList();
        EncryptionKeys before = catalog.describe(call.deadlineNanos()).encryptionKeys();
        List<String> needed = before.needed();
        require(
                needed.contains(request.getKeyId()) || held.contains(request.getKeyId()),
                "the cluster uses only the keys " + needed);
        // An earlier release may have retired it without a search.
        if (!needed.contains(request.getKeyId()) && !needed.isEmpty() && !request.getForce()) {
            requireUnused(call, before, request.getKeyId());
        }
        change(call, keys -> {
            require(!keys.active().equals(Optional.of(request.getKeyId())), "the active key cannot be retired");
            if (keys.needed().contains(request.getKeyId()) && !request.getForce()) {
                requireUnused(call, keys, request.getKeyId());
            }
            return request.getForce() ? keys.retiringByForce(request.getKeyId()) : keys.without(request.getKeyId());
        });
        return RetireEncryptionKeyResponse.getDefaultInstance();
    }

    private void requireUnused(ApiCall call, EncryptionKeys keys, String id) {
        statusOfAll()
                .forEach((node, status) -> require(
                        status.getUsedKeysList().equals(keys.ids()),
                        node + " may still encrypt with a former key; repeat this in a moment"));
        accessKeys.encryptSecrets(call.deadlineNanos());
        List<String> uses =
                surveys.complete(catalog.describe(call.deadlineNanos())).neededBy(id);
        require(
                uses.isEmpty(),
                "the key " + id + " is still needed by " + String.join("; ", uses)
                        + ". With --force that data becomes unreadable");
    }

    /** Returns when every node has the change on its disk. */
    private void change(ApiCall call, UnaryOperator<EncryptionKeys> decision) {
        while (true) {
            EncryptionKeys stored = catalog.describe(call.deadlineNanos()).encryptionKeys();
            EncryptionKeys next = decision.apply(stored);
            if (!next.ids().equals(stored.ids()) || !next.needed().equals(stored.needed())) {
                catalog.execute(TabletId.CATALOG, new CatalogCommand.SetEncryptionKeys(next), call.deadlineNanos());
            } else if (statusOfAll().values().stream()
                    .allMatch(status -> next.ids().equals(status.getUsedKeysList()))) {
                return;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private Map<NodeId, StatusResponse> statusOfAll() {
        Map<NodeId, StatusResponse> statuses = statusPoll.take().join();
        statuses.values().removeIf(status -> !status.getFormed());
        // A suspended node would come back with the keys that it knew.
        for (PeerId peer : members.membership()
                .in(MemberState.ACTIVE, MemberState.JOINING, MemberState.SUSPENDING, MemberState.SUSPENDED)) {
            require(statuses.containsKey(peer.node()), peer.node() + " does not answer; repeat this when it does");
        }
        return statuses;
    }

    private StatusResponse own(Map<NodeId, StatusResponse> statuses) {
        return Objects.requireNonNull(statuses.get(members.self()));
    }

    private static List<String> lacking(String id, Map<NodeId, StatusResponse> statuses) {
        return statuses.values().stream()
                .filter(status -> !status.getHeldKeysList().contains(id))
                .map(StatusResponse::getNodeId)
                .toList();
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new Refusal(Refusal.Reason.CONFLICT, otherwise);
        }
    }
}
