package io.sluice.node.edge.wire;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.sluice.node.api.access.Caller;
import io.sluice.node.cluster.memory.MemoryBudget.Reservation;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.call.EventCalls;
import io.sluice.node.edge.call.UnaryCalls;
import io.sluice.node.edge.wire.shape.ServiceModel;
import io.sluice.node.edge.wire.shape.ServiceModel.Operation;
import io.sluice.node.edge.wire.shape.Structure;
import io.sluice.node.edge.wire.shape.StructureShape;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An AWS operation bound to the gRPC method that implements it, so that both APIs behave the same. Immutable. */
final class BoundOperation {
    private static final String REQUEST_ID = "request_id";

    private final Operation operation;
    private final MethodDescriptor<?, ?> method;
    private final UnaryCalls<Message, ?> calls;
    private final Message prototype;
    private final boolean emptyLists;
    private final TraceCarrier trace;
    private final MessagePlan request;
    private final Optional<MessagePlan> response;
    private final @Nullable FieldDescriptor requestId;

    private BoundOperation(
            Operation operation,
            ServerMethodDefinition<?, ?> definition,
            UnaryCalls<Message, ?> calls,
            ServiceModel model) {
        this.operation = operation;
        this.method = definition.getMethodDescriptor();
        this.calls = calls;
        this.emptyLists = model.writesEmptyLists();
        this.prototype = prototype(method.getRequestMarshaller());
        this.request = MessagePlan.of(operation.input(), prototype.getDescriptorForType(), model::mayLack);
        this.response = operation
                .output()
                .map(shape -> method.getType().serverSendsOneMessage() ? shape : eventOf(shape))
                .map(shape -> MessagePlan.of(
                        shape, prototype(method.getResponseMarshaller()).getDescriptorForType(), model::mayLack));
        this.trace = TraceCarrier.of(prototype.getDescriptorForType());
        this.requestId = prototype.getDescriptorForType().findFieldByName(REQUEST_ID);
    }

    /** Binds an operation to a method, which must be unary and have a field for each member. */
    @SuppressWarnings("unchecked") // generated methods have messages on both sides
    static BoundOperation of(Operation operation, ServerMethodDefinition<?, ?> definition, ServiceModel model) {
        Object handler = definition.getServerCallHandler() instanceof EventCalls<?, ?> events
                ? events.opening()
                : definition.getServerCallHandler();
        if (!(handler instanceof UnaryCalls<?, ?> calls)) {
            throw new IllegalArgumentException(operation.name() + " is not a unary call");
        }
        return new BoundOperation(operation, definition, (UnaryCalls<Message, ?>) calls, model);
    }

    static Message prototype(MethodDescriptor.Marshaller<?> marshaller) {
        if (marshaller instanceof MethodDescriptor.PrototypeMarshaller<?> known
                && known.getMessagePrototype() instanceof Message message) {
            return message;
        }
        throw new IllegalArgumentException("a marshaller that does not tell its message");
    }

    boolean answersWith(Message message) {
        return prototype(method.getResponseMarshaller()).getClass().isInstance(message);
    }

    Operation operation() {
        return operation;
    }

    MethodDescriptor<?, ?> method() {
        return method;
    }

    /**
     * Begins a call.
     *
     * @param invocation id that an SDK repeats when it retries a call; empty for none. It is ignored if longer than a
     *     request id may be, because the SDK chose it and not the caller.
     * @param traceHeader value of the client's tracing header; empty for none
     * @param origin see {@code ApiCall}
     */
    UnaryCalls.Begun<?> begin(
            Structure input,
            String invocation,
            String traceHeader,
            Caller caller,
            Optional<String> origin,
            Reservation memory) {
        Message.Builder message = prototype.newBuilderForType();
        request.fill(input, message);
        trace.carry(traceHeader, message);
        if (requestId != null && invocation.length() <= CallIds.CHARS_MAX) {
            message.setField(requestId, invocation);
        }
        return calls.begin(message.build(), caller, origin, memory);
    }

    /** Converts a reply to the operation's output; empty if the operation has none. */
    Optional<Structure> output(Message reply) {
        return response.map(plan -> plan.read(reply, emptyLists));
    }

    /** A streamed output has one member, a union of the event and the errors. */
    private static StructureShape eventOf(StructureShape output) {
        StructureShape union = (StructureShape) output.members().get(0).shape();
        return (StructureShape) union.members().get(0).shape();
    }
}
