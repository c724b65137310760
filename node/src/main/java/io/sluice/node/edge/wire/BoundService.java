package io.sluice.node.edge.wire;

import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.edge.wire.shape.ServiceModel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An AWS service bound to our gRPC services.
 *
 * @param operations the supported operations, by AWS's name
 */
record BoundService(ServiceModel model, Map<String, BoundOperation> operations, ErrorNames errors) {
    /**
     * Binds each operation of a model to the method of the same name; one without a method is not supported.
     */
    static BoundService of(ServiceModel model, List<ServerServiceDefinition> services) {
        Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();
        services.stream()
                .flatMap(service -> service.getMethods().stream())
                .forEach(method -> methods.put(method.getMethodDescriptor().getBareMethodName(), method));
        Map<String, BoundOperation> operations = new HashMap<>();
        model.operations().forEach((name, operation) -> {
            ServerMethodDefinition<?, ?> method = methods.get(name);
            if (method != null) {
                operations.put(name, BoundOperation.of(operation, method, model));
            }
        });
        return new BoundService(model, Map.copyOf(operations), new ErrorNames(model));
    }

    Optional<BoundOperation> operation(String name) {
        return Optional.ofNullable(operations.get(name));
    }

    /** The error for an operation that cannot be called; an unknown one is named as {@code shown}. */
    WireError refusal(String name, String shown) {
        return model.operations().containsKey(name) && !operations.containsKey(name)
                ? errors.unsupported(name)
                : errors.unknownOperation(shown);
    }

    /** The details of an error are a response of this service, whose members are added to the error. */
    WireError error(ApiError error) {
        return errors.of(error)
                .with(error.details()
                        .flatMap(details -> operations.values().stream()
                                .filter(operation -> operation.answersWith(details))
                                .findAny()
                                .flatMap(operation -> operation.output(details))));
    }
}
