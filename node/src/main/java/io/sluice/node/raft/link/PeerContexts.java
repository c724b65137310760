package io.sluice.node.raft.link;

import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.sluice.node.raft.api.PeerTls;
import javax.net.ssl.SSLException;

/**
 * TLS contexts for both ends of a connection between nodes. Each end presents a certificate; the client also verifies
 * the host name.
 */
public final class PeerContexts {
    /** How long a TLS session can be resumed without presenting the certificate again. */
    private static final long SESSION_SECONDS = 300;

    private PeerContexts() {}

    public static SslContext server(PeerTls tls) {
        return build(SslContextBuilder.forServer(tls.keys()).clientAuth(ClientAuth.REQUIRE), tls);
    }

    public static SslContext client(PeerTls tls) {
        return build(SslContextBuilder.forClient().keyManager(tls.keys()), tls);
    }

    private static SslContext build(SslContextBuilder builder, PeerTls tls) {
        try {
            return GrpcSslContexts.configure(
                            builder.trustManager(tls.trust()).sessionTimeout(SESSION_SECONDS), SslProvider.JDK)
                    .build();
        } catch (SSLException impossible) {
            throw new IllegalStateException("the JDK's TLS cannot be set up", impossible);
        }
    }
}
