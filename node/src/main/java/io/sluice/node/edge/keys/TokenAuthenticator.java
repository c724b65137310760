package io.sluice.node.edge.keys;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.sluice.node.edge.access.Caller;
import io.sluice.node.edge.call.Authenticator;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Authenticates gRPC calls by an OIDC token: {@code authorization: Bearer TOKEN}. A token has dots, and unlike an
 * access key no colon. All other calls are passed on.
 */
public record TokenAuthenticator(RoleLogin login, Authenticator otherwise) implements Authenticator {
    private static final Metadata.Key<String> ROLE = Metadata.Key.of("sluice-role", Metadata.ASCII_STRING_MARSHALLER);
    private static final String SCHEME = "Bearer ";

    @Override
    public CompletableFuture<Caller> of(Metadata headers, Attributes connection) {
        String given = Objects.requireNonNullElse(headers.get(AUTHORIZATION), "");
        if (!given.regionMatches(true, 0, SCHEME, 0, SCHEME.length()) || given.contains(":") || !given.contains(".")) {
            return otherwise.of(headers, connection);
        }
        return login.asBearer(given.substring(SCHEME.length()), Objects.requireNonNullElse(headers.get(ROLE), ""))
                .thenApply(identity -> Authenticator.caller(identity, connection));
    }
}
