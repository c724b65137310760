package io.sluice.node.edge.queue.policy;

import io.sluice.api.v1.AddPermissionRequest;
import io.sluice.api.v1.AddPermissionResponse;
import io.sluice.api.v1.RemovePermissionRequest;
import io.sluice.api.v1.RemovePermissionResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.queue.routing.QueueAddresses;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.QueueAttribute;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Adds and removes statements of queue policies. The policy is read, edited here, and stored only if it has not changed
 * in the meantime; otherwise the edit is repeated on the new policy.
 */
public final class PermissionOperations {
    /** After this many conflicts with concurrent changes, the caller is asked to retry. */
    public static final int ATTEMPTS_MAX = 10;

    private final QueueRouting routing;
    private final QueueAddresses addresses;
    private final CallIds ids;

    public PermissionOperations(QueueRouting routing, QueueAddresses addresses, CallIds ids) {
        this.routing = routing;
        this.addresses = addresses;
        this.ids = ids;
    }

    /** Computes the new policy, or returns the error that prevents the change. */
    private interface Edit extends Function<String, Validated<String>> {}

    public CompletableFuture<AddPermissionResponse> add(ApiCall call, AddPermissionRequest request) {
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(locatedQueue -> Grant.of(request)
                        .compose(grant -> ids.of(
                                        call, request.getRequestId(), ApiOperation.ADD_PERMISSION, locatedQueue.name())
                                .compose(id -> change(
                                        call,
                                        locatedQueue,
                                        id,
                                        policy -> PolicyDocument.granted(
                                                policy, grant, addresses.arn(locatedQueue.name())),
                                        ATTEMPTS_MAX))))
                .thenApply(done -> AddPermissionResponse.getDefaultInstance());
    }

    public CompletableFuture<RemovePermissionResponse> remove(ApiCall call, RemovePermissionRequest request) {
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(locatedQueue -> Grant.label(request.getLabel())
                        .compose(label -> ids.of(
                                        call,
                                        request.getRequestId(),
                                        ApiOperation.REMOVE_PERMISSION,
                                        locatedQueue.name())
                                .compose(id -> change(
                                        call,
                                        locatedQueue,
                                        id,
                                        policy -> PolicyDocument.revoked(policy, label),
                                        ATTEMPTS_MAX))))
                .thenApply(done -> RemovePermissionResponse.getDefaultInstance());
    }

    private CompletableFuture<Reply> change(
            ApiCall call, LocatedResource locatedQueue, CallId id, Edit edit, int attempts) {
        return routing.query(call, locatedQueue.tablet(), new QueueQuery.DescribeQueue(locatedQueue.id()))
                .thenApply(reply -> QueueRouting.expect(QueueReply.QueueDescribed.class, reply, locatedQueue.name()))
                .thenCompose(queue -> {
                    String policy = queue.attributes().getOrDefault(QueueAttribute.POLICY.awsName(), "");
                    Validated<String> edited = edit.apply(policy);
                    // A failed edit also writes to the log, with the policy unchanged. If this call is a retry of one
                    // that succeeded and whose response was lost, the policy already has the change, and the reply that
                    // was kept for the request id reports the success.
                    String replacement = edited.match(Function.identity(), error -> policy);
                    return routing.execute(
                                    call,
                                    locatedQueue,
                                    id.only(),
                                    new QueueCommand.ReplacePolicy(locatedQueue.id(), policy, replacement))
                            .thenCompose(reply -> told(call, locatedQueue, id, edit, attempts, edited, reply));
                });
    }

    private CompletableFuture<Reply> told(
            ApiCall call,
            LocatedResource locatedQueue,
            CallId id,
            Edit edit,
            int attempts,
            Validated<String> edited,
            Reply reply) {
        if (is(reply, RejectionCode.POLICY_CHANGED) && attempts > 1) {
            return change(call, locatedQueue, id, edit, attempts - 1);
        }
        Optional<ApiError> refusal = edited.match(good -> Optional.empty(), Optional::of);
        if (is(reply, RejectionCode.POLICY_UNCHANGED) && refusal.isPresent()) {
            return ApiFailure.future(refusal.get());
        }
        return CompletableFuture.completedFuture(QueueRouting.expect(Reply.class, reply, locatedQueue.name()));
    }

    private static boolean is(Reply reply, RejectionCode code) {
        return reply instanceof Reply.Rejected rejected && rejected.code() == code;
    }
}
