package io.sluice.node.raft.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.StringValue;
import org.jspecify.annotations.Nullable;

/** Calls a node on its peer port. Its methods and those of its listener run on one event loop. */
final class FrameConnection extends Frames {
    /** TCP repeats a lost connection request after 1 s, then after 2 s more, and so on; a new attempt is faster. */
    private static final int CONNECT_MILLIS = 1_000;

    private final Route route;
    private final Listener listener;
    private @Nullable Channel channel;
    private boolean greeted;
    private boolean closed;

    interface Listener {
        void writable();

        /** The node that was meant has sent something. */
        void heard();

        /** The other node has read the calls up to this one. */
        void arrived(long call);

        /** The other node has answered a ping as 0.4.0 does, without saying what it has read. */
        void arrivalsUnknown();

        void replied(long call, byte[] reply);

        void refused(long call, String reason);

        void broken(String reason);
    }

    FrameConnection(Route route, Listener listener) {
        this.route = route;
        this.listener = listener;
    }

    void open(Executor blocking) {
        var unused = HostLookup.resolve(route.address().host(), route.address().peerPort(), blocking, route.loop())
                .whenCompleteAsync(
                        (found, thrown) -> connect(
                                thrown == null
                                        ? found.iterator()
                                        : List.<SocketAddress>of().iterator(),
                                thrown),
                        route.loop());
    }

    /** Tries the host's addresses in turn. */
    private void connect(Iterator<SocketAddress> addresses, @Nullable Throwable lastFailure) {
        if (closed || !addresses.hasNext()) {
            fail("cannot connect: " + lastFailure);
            return;
        }
        ChannelFuture connecting = new Bootstrap()
                .group(route.loop())
                .channel(TransportThreads.socketType())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel opened) {
                        route.tls()
                                .ifPresent(tls -> tls.call(
                                        opened,
                                        route.address().host(),
                                        route.address().peerPort()));
                        opened.pipeline().addLast(new Handshake());
                    }
                })
                .connect(addresses.next());
        channel = connecting.channel();
        var unused = connecting.addListener(done -> {
            if (!done.isSuccess()) {
                connect(addresses, done.cause());
            }
        });
    }

    /** False during the handshake, and while too many bytes are unwritten. */
    boolean isWritable() {
        return greeted && channel != null && channel.isWritable();
    }

    void send(long call, Method<?, ?> method, MessageLite request) {
        write(Objects.requireNonNull(channel), method.code(), call, request);
    }

    /** Asks for a sign of life. */
    void ping() {
        if (greeted && channel != null) {
            write(channel, PING, 0);
        }
    }

    void close() {
        closed = true;
        if (channel != null) {
            // Past TLS, which would wait to send what is unwritten.
            var unused = channel.pipeline().get(SslHandler.class) == null
                    ? channel.close()
                    : channel.pipeline().firstContext().close();
        }
    }

    @Override
    void frame(ChannelHandlerContext context, int type, long call, byte[] bytes) throws IOException {
        listener.heard();
        if (type == REPLY) {
            listener.replied(call, bytes);
        } else if (type == REFUSAL) {
            listener.refused(call, StringValue.parseFrom(bytes).getValue());
        } else if (type == PONG && call > 0) {
            listener.arrived(call - 1);
        } else if (type == PONG) {
            listener.arrivalsUnknown();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        // Later, because this also runs in the middle of a write.
        context.executor().execute(listener::writable);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        fail("the other node closed the connection");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
        fail(thrown.toString());
    }

    private void fail(String reason) {
        if (!closed) {
            close();
            listener.broken(reason);
        }
    }

    /** Learns who listens at the address. It may have passed to another node. */
    private final class Handshake extends ByteToMessageDecoder {
        private static final int HEADER_BYTES = Integer.BYTES + Short.BYTES;

        @Override
        public void channelActive(ChannelHandlerContext context) {
            var unused = context.writeAndFlush(
                    context.alloc().buffer().writeInt(MAGIC).writeByte(route.traffic().code));
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> unused) {
            if (closed || input.readableBytes() < HEADER_BYTES) {
                return;
            }
            int start = input.readerIndex();
            if (input.getInt(start) != MAGIC) {
                fail("no node of release 0.4.0 or later listens at " + route.address());
            } else if (input.readableBytes() >= HEADER_BYTES + input.getUnsignedShort(start + Integer.BYTES)) {
                int bytes = input.skipBytes(Integer.BYTES).readUnsignedShort();
                greet(
                        context,
                        input.readCharSequence(bytes, StandardCharsets.UTF_8).toString());
            }
        }

        private void greet(ChannelHandlerContext context, String peer) {
            if (!peer.equals(route.peer().toString())) {
                fail(peer + " listens at " + route.address());
                return;
            }
            attachTo(context.channel());
            context.pipeline().remove(this);
            greeted = true;
            listener.heard();
            listener.writable();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) throws Exception {
            super.channelInactive(context);
            fail("the other node closed the connection");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
            fail(thrown.toString());
        }
    }
}
