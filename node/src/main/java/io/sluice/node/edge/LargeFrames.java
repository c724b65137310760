package io.sluice.node.edge;

import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiator.ServerFactory;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.util.AsciiString;

/**
 * Lets clients send HTTP/2 frames of 256 KiB instead of 16 KiB, which saves a third of the CPU that a large request
 * costs both sides. gRPC has no setting for it.
 */
final class LargeFrames {
    private static final int FRAME_BYTES = 256 << 10;

    private LargeFrames() {}

    static ServerCredentials with(ServerCredentials credentials) {
        ServerFactory factory = InternalNettyServerCredentials.toNegotiator(credentials);
        ServerFactory larger = executors -> new Negotiator(factory.newNegotiator(executors));
        return InternalNettyServerCredentials.create(larger);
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
