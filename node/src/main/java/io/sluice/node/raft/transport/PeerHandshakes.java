package io.sluice.node.raft.transport;

import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.InternalNettyChannelBuilder;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.AsciiString;
import io.sluice.node.raft.api.PeerTls;
import io.sluice.node.raft.api.PlaintextWindow;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/**
 * Puts TLS on both ends of each connection between nodes, for Raft and for gRPC. Each end presents a certificate. A
 * connection goes without TLS only if the {@link PlaintextWindow} admits it.
 */
public final class PeerHandshakes {
    /** How long a TLS session can be resumed without presenting the certificate again. */
    private static final long SESSION_SECONDS = 300;

    /** The first byte that a TLS client sends. */
    private static final byte TLS_HANDSHAKE = 22;

    /** The first byte that a gRPC server without TLS sends. */
    private static final byte HTTP2_FRAME = 0;

    private final SslContext server;
    private final SslContext client;
    private final PlaintextWindow plaintext;

    public PeerHandshakes(PeerTls tls) {
        this.server = build(SslContextBuilder.forServer(tls.keys()).clientAuth(ClientAuth.REQUIRE), tls);
        this.client = build(SslContextBuilder.forClient().keyManager(tls.keys()), tls);
        this.plaintext = tls.plaintext();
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

    /** A gRPC channel to a member. */
    public static NettyChannelBuilder channel(String host, int port, Optional<PeerHandshakes> tls) {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(host, port).usePlaintext();
        tls.ifPresent(used -> InternalNettyChannelBuilder.setProtocolNegotiatorFactory(
                builder, () -> used.new GrpcOnTop(host, port)));
        return builder;
    }

    /** For a connection that this node has accepted, before its first byte is read. */
    void accept(Channel connection) {
        connection.pipeline().addFirst(plaintext.isOpen() ? new FirstRequest() : server.newHandler(connection.alloc()));
    }

    /** For a connection to a member, before its first byte is written. */
    void call(Channel connection, String host, int port) {
        InetSocketAddress member = InetSocketAddress.createUnresolved(host, port);
        if (plaintext.lacksTls(member) && plaintext.admit(connection)) {
            return;
        }
        SslHandler handler = client.newHandler(connection.alloc(), host, port);
        SSLParameters parameters = handler.engine().getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        handler.engine().setSSLParameters(parameters);
        connection.pipeline().addFirst(handler);
        if (plaintext.isOpen()) {
            connection.pipeline().addFirst(new FirstAnswer(member));
        }
    }

    /** Finds out whether a caller has TLS. */
    private final class FirstRequest extends ByteToMessageDecoder {
        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> unused) {
            if (input.getByte(input.readerIndex()) != TLS_HANDSHAKE && plaintext.admit(context.channel())) {
                context.pipeline().remove(this);
            } else {
                context.pipeline().replace(this, null, server.newHandler(context.alloc()));
            }
        }
    }

    /** Finds out whether a called member has TLS. If it has none, this connection fails, and the next one succeeds. */
    private final class FirstAnswer extends ChannelInboundHandlerAdapter {
        private final InetSocketAddress member;

        FirstAnswer(InetSocketAddress member) {
            this.member = member;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object read) {
            if (read instanceof ByteBuf bytes && bytes.getByte(bytes.readerIndex()) == HTTP2_FRAME) {
                plaintext.answeredInPlaintext(member);
            }
            context.pipeline().remove(this);
            context.fireChannelRead(read);
        }
    }

    /** Lets gRPC speak its plaintext through what {@link #call} has put on the connection. */
    private final class GrpcOnTop implements InternalProtocolNegotiator.ProtocolNegotiator {
        private final InternalProtocolNegotiator.ProtocolNegotiator grpc = InternalProtocolNegotiators.plaintext();
        private final String host;
        private final int port;

        GrpcOnTop(String host, int port) {
            this.host = host;
            this.port = port;
        }

        @Override
        public ChannelHandler newHandler(GrpcHttp2ConnectionHandler connection) {
            return new ChannelInboundHandlerAdapter() {
                @Override
                public void handlerAdded(ChannelHandlerContext context) {
                    call(context.channel(), host, port);
                    context.pipeline().replace(this, null, grpc.newHandler(connection));
                }
            };
        }

        @Override
        public AsciiString scheme() {
            return grpc.scheme();
        }

        @Override
        public void close() {
            grpc.close();
        }
    }
}
