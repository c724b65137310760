package io.sluice.node.edge.admin;

import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.call.Validated;
import io.sluice.node.cluster.Administration.Refusal;
import io.sluice.node.edge.call.Access;
import io.sluice.node.edge.call.AuditLog;
import io.sluice.node.edge.call.Authenticator;
import io.sluice.node.edge.call.CallDeadlines;
import io.sluice.node.edge.call.UnaryCalls;
import io.sluice.node.edge.call.UnaryCalls.Operation;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.storage.file.StoreFailure;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Binds administrative operations, each of which needs the permission {@code sluice:NAME}. */
public record AdminBinder(Authenticator callers, AuditLog.Gate audit, CallDeadlines times, String clusterAccount) {
    /** Later steps of a backup and of a status, which keys that list their actions one by one cannot know. */
    private static final Map<String, String> PERMITTED_AS = Map.of(
            "VerifySnapshot",
            "ReadSnapshot",
            "PutTierHold",
            "ReadLog",
            "ListTierHolds",
            "ListNodes",
            "RecordBackup",
            "ReadLog",
            "DescribePlacement",
            "ListTablets",
            "ListEncryptionKeys",
            "ListNodes",
            "DescribeRestore",
            "ListNodes",
            "DescribeTier",
            "ListNodes",
            "ListTierObjects",
            "ReadSnapshot");

    /** An operation that blocks. */
    interface Blocking<Q, R> {
        R run(ApiCall call, Q request) throws IOException;
    }

    public static Action actionOf(String method) {
        return Action.ofAdministration(PERMITTED_AS.getOrDefault(method, method));
    }

    <Q, R> void unary(
            ServerServiceDefinition.Builder service, MethodDescriptor<Q, R> method, Operation<Q, R> operation) {
        Action action = actionOf(String.valueOf(method.getBareMethodName()));
        Operation<Q, R> refusing = (call, request) -> Access.ofCluster(call.caller(), action, clusterAccount)
                .compose(allowed -> told(operation.run(call, request)));
        service.addMethod(
                method,
                new UnaryCalls<>(
                        callers,
                        audit,
                        action,
                        request -> times.deadlineNanos(),
                        tablet -> Optional.empty(),
                        refusing));
    }

    /** For an operation that shows only the caller's own account, and so needs no permission. */
    <Q, R> void unaryOfOwnAccount(
            ServerServiceDefinition.Builder service, MethodDescriptor<Q, R> method, Operation<Q, R> operation) {
        Action action = actionOf(String.valueOf(method.getBareMethodName()));
        Operation<Q, R> signed = (call, request) -> call.caller().identity().isAnonymous()
                ? Access.ofCluster(call.caller(), action, clusterAccount).compose(_ -> operation.run(call, request))
                : operation.run(call, request);
        service.addMethod(
                method,
                new UnaryCalls<>(
                        callers, audit, action, request -> times.deadlineNanos(), tablet -> Optional.empty(), signed));
    }

    <Q, R> void blocking(
            ServerServiceDefinition.Builder service,
            MethodDescriptor<Q, R> method,
            Executor executor,
            Blocking<Q, R> operation) {
        unary(
                service,
                method,
                (call, request) -> CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                return operation.run(call, request);
                            } catch (IOException | StoreFailure e) {
                                throw ProposeFailure.unknown(String.valueOf(e.getMessage()));
                            }
                        },
                        executor));
    }

    static Validated<TabletId> tablet(int given) {
        return given < 0
                ? Validated.bad(invalid("Value for parameter tablet_id is invalid. Reason: Must be >= 0."))
                : Validated.good(new TabletId(given));
    }

    static Validated<NodeId> node(String given) {
        try {
            return Validated.good(new NodeId(given));
        } catch (IllegalArgumentException e) {
            // The exception's message describes the valid format.
            return Validated.bad(invalid("Value for parameter node_id is invalid. Reason: " + e.getMessage()));
        }
    }

    static ApiError invalid(String text) {
        return new ApiError(ErrorShape.INVALID_PARAMETER_VALUE, text);
    }
    /** Converts a {@link Refusal} to an error of the gRPC API. */
    private static <R> CompletableFuture<R> told(CompletableFuture<R> reply) {
        return reply.exceptionallyCompose(thrown -> Failures.cause(thrown) instanceof Refusal refusal
                ? ApiFailure.future(error(refusal))
                : CompletableFuture.failedFuture(thrown));
    }

    private static ApiError error(Refusal refusal) {
        String text = refusal.getMessage() == null ? "" : refusal.getMessage();
        return switch (refusal.reason()) {
            case MISSING -> new ApiError(ErrorShape.RESOURCE_NOT_FOUND, text);
            case INVALID -> new ApiError(ErrorShape.INVALID_PARAMETER_VALUE, text);
            case CONFLICT -> new ApiError(ErrorShape.OVER_LIMIT, text);
        };
    }
}
