package io.sluice.node.edge.keys;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.sluice.node.api.access.Caller;
import io.sluice.node.edge.call.Authenticator;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Authenticates gRPC calls by an OIDC token: {@code authorization: Bearer TOKEN}. A token has dots, and unlike an
 * access key no colon. All other calls are passed on.
 */
public record TokenAuthenticator(RoleLogin login, Authenticator otherwise) implements Authenticator {
    private static final Metadata.Key<String> ROLE = Metadata.Key.of("sluice-role", Metadata.ASCII_STRING_MARSHALLER);

    @Override
    public CompletableFuture<Caller> of(Metadata headers, Attributes connection) {
        String given = AccessKeyAuthenticator.bearer(headers);
        if (given.contains(":") || !given.contains(".")) {
            return otherwise.of(headers, connection);
        }
        return login.asBearer(given, Objects.requireNonNullElse(headers.get(ROLE), ""))
                .thenApply(identity -> Authenticator.caller(identity, connection));
    }
}
