package io.sluice.node.raft.ratis;

import java.lang.reflect.Field;
import java.util.Optional;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.AdaptiveRecvByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.WriteBufferWaterMark;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2Exception;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2Settings;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;

/**
 * Makes Ratis's copy of gRPC move entries in large steps. With its defaults, frames of 16 KiB and reads and writes of
 * 64 KiB, sending an entry takes twice the CPU.
 */
final class RaftSockets {
    private static final int SOCKET_BYTES = 1 << 20;
    private static final int FRAME_BYTES = 256 << 10;

    private RaftSockets() {}

    /** Ratis has no hook into the channels that send, so this changes the default of the Netty that only Ratis uses. */
    static void enlargeWrites() {
        setDefaultWaterMark("high", SOCKET_BYTES);
        setDefaultWaterMark("low", SOCKET_BYTES / 2);
    }

    /** Replaces the server's negotiator, so it must get the TLS that Ratis got. */
    static NettyServerBuilder enlargeReads(NettyServerBuilder server, Optional<GrpcTlsConfig> tls) {
        ProtocolNegotiator negotiator = tls.map(GrpcUtil::buildSslContextForServer)
                .map(InternalProtocolNegotiators::serverTls)
                .orElseGet(InternalProtocolNegotiators::serverPlaintext);
        return server.protocolNegotiator(new Negotiator(negotiator))
                .withChildOption(
                        ChannelOption.RCVBUF_ALLOCATOR, new AdaptiveRecvByteBufAllocator(64, 2048, SOCKET_BYTES));
    }

    private static void setDefaultWaterMark(String name, int bytes) {
        try {
            Field field = WriteBufferWaterMark.class.getDeclaredField(name);
            field.setAccessible(true);
            field.setInt(WriteBufferWaterMark.DEFAULT, bytes);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Ratis's Netty has no water mark named " + name, e);
        }
    }

    private record Negotiator(ProtocolNegotiator inner) implements ProtocolNegotiator {
        @Override
        public ChannelHandler newHandler(GrpcHttp2ConnectionHandler connection) {
            connection.decoder().frameListener(new Offer(connection));
            return inner.newHandler(connection);
        }

        @Override
        public AsciiString scheme() {
            return inner.scheme();
        }

        @Override
        public void close() {
            inner.close();
        }
    }

    /** Answers the peer's first settings with the frame size. */
    private static final class Offer extends Http2FrameListenerDecorator {
        private final GrpcHttp2ConnectionHandler connection;

        Offer(GrpcHttp2ConnectionHandler connection) {
            super(connection.decoder().frameListener());
            this.connection = connection;
        }

        @Override
        public void onSettingsRead(ChannelHandlerContext context, Http2Settings settings) throws Http2Exception {
            connection.decoder().frameListener(listener);
            super.onSettingsRead(context, settings);
            var unused = connection
                    .encoder()
                    .writeSettings(context, new Http2Settings().maxFrameSize(FRAME_BYTES), context.newPromise());
        }
    }
}
