package io.sluice.node.edge.call;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

/** Tells the {@link AuditLog} of the refusals that no unary operation sees: wrong credentials, and those of streams. */
public final class GrpcRefusals implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        MethodDescriptor<Q, R> method = call.getMethodDescriptor();
                        if (status.getCode() == Status.Code.UNAUTHENTICATED
                                || (status.getCode() == Status.Code.PERMISSION_DENIED
                                        && !method.getType().clientSendsOneMessage())) {
                            AuditLog.refused(
                                    String.valueOf(headers.get(Authenticator.AUTHORIZATION)),
                                    Authenticator.address(call.getAttributes()),
                                    method.getFullMethodName(),
                                    status.getCode() + ": " + status.getDescription());
                        }
                        super.close(status, trailers);
                    }
                },
                headers);
    }
}
