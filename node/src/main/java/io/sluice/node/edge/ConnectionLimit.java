package io.sluice.node.edge;

import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AsciiString;
import java.util.concurrent.Semaphore;

/**
 * Limits the open connections of the gRPC API; further ones are closed at once, so that clients try another node. It
 * counts sockets, because gRPC's transport filters do not see a connection that never speaks.
 */
final class ConnectionLimit implements ProtocolNegotiator {
    private final ProtocolNegotiator inner;
    private final Semaphore room;

    private ConnectionLimit(ProtocolNegotiator inner, int max) {
        this.inner = inner;
        this.room = new Semaphore(max);
    }

    static ServerCredentials on(ServerCredentials credentials, int max) {
        InternalProtocolNegotiator.ServerFactory factory = InternalNettyServerCredentials.toNegotiator(credentials);
        InternalProtocolNegotiator.ServerFactory limited =
                executors -> new ConnectionLimit(factory.newNegotiator(executors), max);
        return InternalNettyServerCredentials.create(limited);
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler connection) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void handlerAdded(ChannelHandlerContext context) {
                if (room.tryAcquire()) {
                    var unused = context.channel().closeFuture().addListener(closed -> room.release());
                    context.pipeline().replace(this, null, inner.newHandler(connection));
                } else {
                    var unused = context.close();
                }
            }
        };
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
