package io.sluice.node.raft.transport;

import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.NettyServerBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.Future;
import io.sluice.node.raft.api.PeerTls;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Lets a gRPC server's port take Raft's connections too. The first bytes after TLS tell them apart. */
public final class SharedPort implements InternalProtocolNegotiator.ProtocolNegotiator {
    private static final long FIRST_BYTES_SECONDS = 30;
    private static final long NEVER_DAYS = 36_500;

    private final InternalProtocolNegotiator.ProtocolNegotiator grpc = InternalProtocolNegotiators.serverPlaintext();
    private final Optional<PeerHandshakes> tls;
    private volatile @Nullable BiConsumer<Channel, Traffic> raft;

    public SharedPort(Optional<PeerTls> tls) {
        this.tls = tls.map(PeerHandshakes::new);
    }

    /** gRPC's own timeout for handshakes would end Raft's connections, because it never sees the end of theirs. */
    public NettyServerBuilder addTo(NettyServerBuilder server) {
        return server.protocolNegotiator(this).handshakeTimeout(NEVER_DAYS, TimeUnit.DAYS);
    }

    /** Until this call, Raft's connections are closed at once. */
    public void serve(BiConsumer<Channel, Traffic> server) {
        raft = server;
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler connection) {
        return new FirstBytes(connection);
    }

    @Override
    public AsciiString scheme() {
        return grpc.scheme();
    }

    @Override
    public void close() {
        grpc.close();
    }

    private final class FirstBytes extends ByteToMessageDecoder {
        private final GrpcHttp2ConnectionHandler connection;
        private @Nullable Future<?> timeout;

        FirstBytes(GrpcHttp2ConnectionHandler connection) {
            this.connection = connection;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            tls.ifPresent(used -> used.accept(context.channel()));
            Runnable close = () -> {
                var unused = context.close();
            };
            timeout = context.executor().schedule(close, FIRST_BYTES_SECONDS, TimeUnit.SECONDS);
        }

        @Override
        protected void handlerRemoved0(ChannelHandlerContext context) {
            if (timeout != null) {
                timeout.cancel(false);
            }
        }

        /** Holds back the event that starts gRPC's handlers. */
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {}

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> unused) {
            if (input.readableBytes() <= Integer.BYTES) {
                return;
            }
            if (input.getInt(input.readerIndex()) == Frames.MAGIC) {
                boolean isControl = input.skipBytes(Integer.BYTES).readByte() == Traffic.CONTROL.code;
                input.skipBytes(input.readableBytes());
                handOver(context.channel(), isControl ? Traffic.CONTROL : Traffic.ENTRIES);
            } else {
                context.pipeline().addAfter(context.name(), null, grpc.newHandler(connection));
                context.fireUserEventTriggered(InternalProtocolNegotiationEvent.getDefault());
                context.pipeline().remove(this);
            }
        }

        private void handOver(Channel channel, Traffic traffic) {
            BiConsumer<Channel, Traffic> server = raft;
            if (server == null) {
                var unused = channel.close();
                return;
            }
            channel.pipeline().toMap().values().stream()
                    .filter(handler -> !(handler instanceof SslHandler))
                    .forEach(channel.pipeline()::remove);
            server.accept(channel, traffic);
        }
    }
}
