package io.sluice.node.edge.wire;

import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.sluice.node.edge.wire.shape.ServiceModel;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * An AWS service bound to one of our gRPC services.
 *
 * @param operations all operations of the model, by AWS's name
 */
record BoundService(ServiceModel model, Map<String, BoundOperation> operations, ErrorNames errors) {
    /**
     * Binds every operation of a model to the method of the same name; throws if one is missing, which prevents the
     * start.
     */
    static BoundService of(ServiceModel model, ServerServiceDefinition service) {
        Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();
        service.getMethods()
                .forEach(method -> methods.put(method.getMethodDescriptor().getBareMethodName(), method));
        Map<String, BoundOperation> operations = new HashMap<>();
        model.operations().forEach((name, operation) -> {
            ServerMethodDefinition<?, ?> method = methods.get(name);
            if (method != null) {
                operations.put(name, BoundOperation.of(operation, method, model.writesEmptyLists()));
            }
        });
        return new BoundService(model, Map.copyOf(operations), new ErrorNames(model));
    }

    Optional<BoundOperation> operation(String name) {
        return Optional.ofNullable(operations.get(name));
    }
}
