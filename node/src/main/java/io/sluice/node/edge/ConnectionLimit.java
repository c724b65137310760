package io.sluice.node.edge;

import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AsciiString;
import io.sluice.node.api.call.CallMemory;
import java.net.SocketAddress;
import java.util.Map;
import java.util.concurrent.Semaphore;

/**
 * Limits the open connections of the gRPC API; further ones are closed at once, so that clients try another node. It
 * counts sockets, because gRPC's transport filters do not see a connection that never speaks.
 */
final class ConnectionLimit implements ProtocolNegotiator {
    private final ProtocolNegotiator inner;
    private final Semaphore room;
    private final Map<SocketAddress, Runnable> disconnects;

    private ConnectionLimit(ProtocolNegotiator inner, int max, Map<SocketAddress, Runnable> disconnects) {
        this.inner = inner;
        this.disconnects = disconnects;
        this.room = new Semaphore(max);
    }

    /** Keeps in {@code disconnects} for each client's address what closes its socket at once. */
    static ServerCredentials on(ServerCredentials credentials, int max, Map<SocketAddress, Runnable> disconnects) {
        InternalProtocolNegotiator.ServerFactory factory = InternalNettyServerCredentials.toNegotiator(credentials);
        InternalProtocolNegotiator.ServerFactory limited =
                executors -> new ConnectionLimit(factory.newNegotiator(executors), max, disconnects);
        return InternalNettyServerCredentials.create(limited);
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler connection) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void handlerAdded(ChannelHandlerContext context) {
                if (room.tryAcquire()) {
                    track(context.channel());
                    context.pipeline().replace(this, null, inner.newHandler(connection));
                } else {
                    var unused = context.close();
                }
            }
        };
    }

    private void track(Channel channel) {
        SocketAddress client = channel.remoteAddress();
        Runnable disconnect = () -> CallMemory.disconnect(channel);
        var unused = channel.closeFuture().addListener(closed -> {
            room.release();
            disconnects.remove(client, disconnect);
        });
        disconnects.put(client, disconnect);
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
