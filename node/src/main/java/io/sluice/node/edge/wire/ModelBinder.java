package io.sluice.node.edge.wire;

import com.google.common.base.Suppliers;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.edge.call.UnaryCalls;
import io.sluice.node.edge.resource.ServiceBinder;
import io.sluice.node.edge.wire.shape.Constraints;
import io.sluice.node.edge.wire.shape.ServiceModel;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Binds methods whose requests over gRPC must meet the constraints of AWS's model too. The wire checks its own. */
public record ModelBinder(ServiceBinder service, Supplier<ServiceModel> model) {
    public <Q extends Message, R> void unary(MethodDescriptor<Q, R> method, UnaryCalls.Operation<Q, R> operation) {
        service.unary(method, checked(method, operation));
    }

    public <Q extends Message, R> UnaryCalls.Operation<Q, R> checked(
            MethodDescriptor<Q, R> method, UnaryCalls.Operation<Q, R> operation) {
        Supplier<MessagePlan> plan = Suppliers.memoize(() -> MessagePlan.of(
                Objects.requireNonNull(model.get().operations().get(method.getBareMethodName()))
                        .input(),
                BoundOperation.prototype(method.getRequestMarshaller()).getDescriptorForType(),
                model.get()::mayLack));
        return (call, request) -> {
            Optional<String> violated =
                    call.isGrpc() ? Constraints.violated(plan.get().read(request, false)) : Optional.empty();
            if (violated.isPresent()) {
                throw new ApiFailure(ErrorShape.VALIDATION, violated.get());
            }
            return operation.run(call, request);
        };
    }
}
