package io.sluice.client.fake;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCalls;
import io.sluice.client.transport.ErrorTrailer;

/** What the fake refuses with, as a node does. */
final class Refusals {
    private Refusals() {}

    static StatusRuntimeException coded(Status status, String code, String text) {
        Metadata trailers = new Metadata();
        trailers.put(ErrorTrailer.KEY, code);
        return status.withDescription(text).asRuntimeException(trailers);
    }

    static StatusRuntimeException noQueue() {
        return coded(Status.NOT_FOUND, "QueueDoesNotExist", "The specified queue does not exist.");
    }

    /** A service whose one method the caller's key does not allow. */
    static ServerServiceDefinition denied(MethodDescriptor<?, ?> method) {
        return ServerServiceDefinition.builder(String.valueOf(method.getServiceName()))
                .addMethod(
                        method,
                        ServerCalls.asyncUnaryCall((request, out) -> out.onError(coded(
                                Status.PERMISSION_DENIED, "AccessDeniedException", "The key is for queues only."))))
                .build();
    }
}
