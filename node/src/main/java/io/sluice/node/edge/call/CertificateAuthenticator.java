package io.sluice.node.edge.call;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.access.CertificateName;
import io.sluice.node.api.access.CertificateScopes;
import io.sluice.node.api.access.Identity;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLSession;

/**
 * Identifies callers by their TLS client certificate, which the handshake has verified. Calls that carry credentials,
 * or whose connection has no certificate, are passed to another {@link Authenticator}.
 */
public final class CertificateAuthenticator implements Authenticator {

    private final String account;
    private final CertificateScopes scopes;
    private final Authenticator otherwise;

    /** Assigns all callers with certificates to this account. */
    public CertificateAuthenticator(String account, CertificateScopes scopes, Authenticator otherwise) {
        this.account = account;
        this.scopes = scopes;
        this.otherwise = otherwise;
    }

    @Override
    public CompletableFuture<Caller> of(Metadata headers, Attributes connection) {
        SSLSession session = connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        Optional<CertificateName> name =
                session == null || headers.containsKey(AUTHORIZATION) ? Optional.empty() : CertificateName.of(session);
        return name.map(known -> CompletableFuture.completedFuture(new Caller(
                        new Identity(account, known.user(), known.subject(), scopes.of(known), false),
                        Authenticator.address(connection),
                        true)))
                .orElseGet(() -> otherwise.of(headers, connection));
    }
}
