package io.sluice.node.raft.transport;

import com.google.common.base.Throwables;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.sluice.node.model.PeerId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.com.google.protobuf.StringValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The serving end of a connection. */
final class IncomingConnection extends Frames {
    /** Many times {@link RaftConnection#IDLE_PING_MILLIS}. */
    private static final int SILENT_SECONDS = 60;

    private static final long PROGRESS_NANOS = TimeUnit.MILLISECONDS.toNanos(RaftConnection.SILENT_MILLIS / 8);
    private static final Logger LOG = LoggerFactory.getLogger(IncomingConnection.class);

    private final RequestHandler handler;
    private long pongNanos = System.nanoTime();
    private long lastCall;

    private IncomingConnection(RequestHandler handler) {
        this.handler = handler;
    }

    /** Ends the handshake. For the channel's event loop. */
    static void serve(Channel channel, PeerId self, RequestHandler handler) {
        channel.pipeline().addLast(new ReadTimeoutHandler(SILENT_SECONDS));
        new IncomingConnection(handler).attachTo(channel);
        byte[] name = self.toString().getBytes(StandardCharsets.UTF_8);
        var unused = channel.writeAndFlush(
                channel.alloc().buffer().writeInt(MAGIC).writeShort(name.length).writeBytes(name));
    }

    @Override
    void frame(ChannelHandlerContext context, int type, long call, byte[] bytes) throws IOException {
        Channel channel = context.channel();
        if (type == PING) {
            pong(channel);
            return;
        }
        lastCall = call;
        for (Method<?, ?> method : Method.ALL) {
            if (method.code() == type) {
                var unused = handler.handle(method.parseRequest(bytes)).whenComplete((reply, thrown) -> {
                    if (thrown == null) {
                        write(channel, REPLY, call, reply);
                    } else {
                        refuse(channel, call, Throwables.getRootCause(thrown).toString());
                    }
                });
                return;
            }
        }
        refuse(channel, call, "this release has no request of type " + type);
    }

    /** On a slow network a ping waits behind the entries, so their arrival is answered instead. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (isReceiving() && System.nanoTime() - pongNanos >= PROGRESS_NANOS) {
            pong(context.channel());
        }
    }

    /** Replies are small, so the caller has stopped reading. */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (!context.channel().isWritable()) {
            var unused = context.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
        LOG.debug(
                "closing an incoming Raft connection from={}", context.channel().remoteAddress(), thrown);
        var unused = context.close();
    }

    private void pong(Channel channel) {
        pongNanos = System.nanoTime();
        write(channel, PONG, lastCall + 1);
    }

    private static void refuse(Channel channel, long call, String reason) {
        write(channel, REFUSAL, call, StringValue.of(reason));
    }
}
