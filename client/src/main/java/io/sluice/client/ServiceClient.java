package io.sluice.client;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.sluice.api.v1.ListEncryptionKeysRequest;
import java.time.Duration;
import java.util.Objects;

/**
 * Calls the services that have no client of their own, such as {@code AdminService}, with their protobuf messages. A
 * call goes to any node, is retried like all others, and throws {@link SluiceException} on failure. Thread-safe.
 *
 * <pre>{@code
 * ListNodesResponse nodes = client.services().call(AdminServiceGrpc.getListNodesMethod());
 * }</pre>
 */
public final class ServiceClient {
    /** A listing may wait for a tablet that does not answer. */
    private static final Duration LISTING = Duration.ofSeconds(5);

    /** A change may wait for a new leader, and a search reads for a while. */
    private static final Duration CHANGE = Duration.ofSeconds(12);

    /** The node waits for an object store, or for every tablet. */
    private static final Duration LONG_WORK = Duration.ofSeconds(40);

    private final PromptCalls calls;

    ServiceClient(PromptCalls calls) {
        this.calls = calls;
    }

    /** Makes a unary call with an empty request. */
    public <Q extends Message, R> R call(MethodDescriptor<Q, R> method) {
        var marshaller = (PrototypeMarshaller<Q>) method.getRequestMarshaller();
        return call(method, Objects.requireNonNull(marshaller.getMessagePrototype()));
    }

    /** Makes a unary call. An empty {@code request_id} is filled in, so that the call takes effect once. */
    public <Q extends Message, R> R call(MethodDescriptor<Q, R> method, Q request) {
        return calls.work(method, withRequestId(request), work(method, request));
    }

    @SuppressWarnings("unchecked") // the builder of a message builds that type
    private <Q extends Message> Q withRequestId(Q request) {
        FieldDescriptor id = request.getDescriptorForType().findFieldByName("request_id");
        return id == null || request.hasField(id)
                ? request
                : (Q) request.toBuilder().setField(id, calls.requestId()).build();
    }

    /** How much longer than usual one node may take, before another is tried. */
    private Duration work(MethodDescriptor<?, ?> method, Message request) {
        if (request instanceof ListEncryptionKeysRequest listing && listing.getFindUses()) {
            return CHANGE;
        }
        return switch (String.valueOf(method.getBareMethodName())) {
            case "ListAccounts", "ListLargestResources", "DescribeAccount" -> LISTING;
            case "TransferLeader", "DrainNode", "AddTablets" -> CHANGE;
            case "AddNode", "RemoveNode", "ReplaceNode", "MoveNode", "FinalizeUpgrade" -> CHANGE;
            case "UpdatePlacement", "MoveReplica", "CancelReplicaMove", "AbandonTablet" -> CHANGE;
            case "ActivateEncryptionKey", "RetireEncryptionKey" -> CHANGE;
            case "CheckTier", "DetachTier", "AcceptTier", "ListTierHolds", "DeleteTierHold" -> LONG_WORK;
            case "ResumeAfterRestore" -> LONG_WORK;
            case "RelocateQueue" -> LONG_WORK;
            case "CancelRelocation" -> CHANGE;
            case "CompareReplicas", "PlanRelocations" -> calls.callTimeout();
            default -> Duration.ZERO;
        };
    }
}
