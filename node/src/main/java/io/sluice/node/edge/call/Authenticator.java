package io.sluice.node.edge.call;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.access.Identity;
import io.sluice.node.api.call.ApiFailure;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Authenticates the callers of gRPC calls. */
@FunctionalInterface
public interface Authenticator {
    Metadata.Key<String> AUTHORIZATION = Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    /**
     * Finds the caller by the credentials in the headers or by the connection. Never blocks; completes at once for
     * callers that are already known. Fails with {@link ApiFailure} if neither identifies a caller.
     *
     * @param connection the transport attributes of gRPC
     */
    CompletableFuture<Caller> of(Metadata headers, Attributes connection);

    /** Treats every call as one by this caller, whatever its credentials. */
    static Authenticator always(Caller caller) {
        CompletableFuture<Caller> known = CompletableFuture.completedFuture(caller);
        return (headers, connection) -> known;
    }

    /** Somebody on this connection. */
    static Caller caller(Identity identity, Attributes connection) {
        return new Caller(identity, address(connection), connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION) != null);
    }

    /** The remote address of a connection, if it has one. */
    static Optional<InetAddress> address(Attributes connection) {
        return connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress remote
                ? Optional.ofNullable(remote.getAddress())
                : Optional.empty();
    }
}
