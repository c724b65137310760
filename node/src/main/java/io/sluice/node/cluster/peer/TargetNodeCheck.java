package io.sluice.node.cluster.peer;

import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import io.sluice.node.model.NodeId;
import io.sluice.peer.v1.PeerServiceGrpc;

/**
 * Refuses calls that are meant for another node. A stream stays on its connection when the host name has moved on, so
 * one that was opened at a former address would lead to the wrong node for good. A status is served all the same,
 * because it tells the caller who is here.
 */
public record TargetNodeCheck(NodeId node) implements ServerInterceptor {
    private static final Metadata.Key<String> HEADER = Metadata.Key.of("sluice-to", Metadata.ASCII_STRING_MARSHALLER);

    ClientInterceptor onCalls() {
        Metadata headers = new Metadata();
        headers.put(HEADER, node.value());
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String meant = headers.get(HEADER);
        if (node.value().equals(meant)
                || call.getMethodDescriptor()
                        .getFullMethodName()
                        .equals(PeerServiceGrpc.getStatusMethod().getFullMethodName())) {
            return next.startCall(call, headers);
        }
        call.close(Status.UNAVAILABLE.withDescription(node + " now has the address of " + meant), new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
