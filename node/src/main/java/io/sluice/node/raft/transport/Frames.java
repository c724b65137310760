package io.sluice.node.raft.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.flush.FlushConsolidationHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the frames of one connection. A frame is the length of its body (4 bytes), a type (1), the number of
 * its call (8), and the body, which is a protobuf message. A body is copied once in each direction.
 */
abstract class Frames extends ChannelInboundHandlerAdapter {
    /** "SLK1". Both ends begin with it. The caller adds one byte for its {@link Traffic}, the other end its peer id. */
    static final int MAGIC = 0x534c4b31;

    static final int REPLY = 0;
    static final int REFUSAL = 1;
    static final int PING = 2;

    /** Its number is that of the first call which has not arrived whole. Release 0.4.0 sends 0. */
    static final int PONG = 3;

    /** Several times the largest append. */
    static final int BODY_BYTES_MAX = 16 << 20;

    private static final int HEADER_BYTES = 13;
    private static final int SOCKET_BYTES = 1 << 20;
    private static final int FLUSHES_MERGED_MAX = 256;

    private final ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    private @Nullable ByteBuffer body;

    /** Gets each complete frame, on the event loop. */
    abstract void frame(ChannelHandlerContext context, int type, long call, byte[] bytes) throws IOException;

    /** Takes over a connection whose handshake has ended. */
    final void attachTo(Channel channel) {
        channel.config()
                .setOption(ChannelOption.RECVBUF_ALLOCATOR, new AdaptiveRecvByteBufAllocator(64, 2048, SOCKET_BYTES));
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(SOCKET_BYTES / 2, SOCKET_BYTES));
        channel.pipeline().addLast(new FlushConsolidationHandler(FLUSHES_MERGED_MAX, true), this);
    }

    /** Whether a frame has arrived in part. */
    final boolean isReceiving() {
        return header.position() > 0;
    }

    static void write(Channel channel, int type, long call) {
        write(channel, type, call, Empty.getDefaultInstance());
    }

    /** For any thread. A failed write is reported as an exception of the connection. */
    static void write(Channel channel, int type, long call, MessageLite message) {
        var unused = channel.writeAndFlush(encode(channel.alloc(), type, call, message), channel.voidPromise());
    }

    static ByteBuf encode(ByteBufAllocator allocator, int type, long call, MessageLite message) {
        int bytes = message.getSerializedSize();
        ByteBuf frame = allocator.ioBuffer(HEADER_BYTES + bytes);
        try {
            frame.writeInt(bytes).writeByte(type).writeLong(call);
            CodedOutputStream output = CodedOutputStream.newInstance(frame.nioBuffer(HEADER_BYTES, bytes));
            message.writeTo(output);
            output.flush();
            return frame.writerIndex(HEADER_BYTES + bytes);
        } catch (IOException e) {
            frame.release();
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public final void channelRead(ChannelHandlerContext context, Object message) throws IOException {
        ByteBuf input = (ByteBuf) message;
        try {
            while (input.isReadable() && context.channel().isOpen()) {
                read(context, input);
            }
        } finally {
            input.release();
        }
    }

    private void read(ChannelHandlerContext context, ByteBuf input) throws IOException {
        if (!fill(header, input)) {
            return;
        }
        if (body == null) {
            int bytes = header.getInt(0);
            if (bytes < 0 || bytes > BODY_BYTES_MAX) {
                throw new CorruptedFrameException("a frame claims " + bytes + " bytes");
            }
            body = ByteBuffer.allocate(bytes);
        }
        if (fill(body, input)) {
            byte[] bytes = body.array();
            body = null;
            header.clear();
            frame(context, header.get(Integer.BYTES), header.getLong(Integer.BYTES + 1), bytes);
        }
    }

    /** Returns whether the target is full. */
    private static boolean fill(ByteBuffer target, ByteBuf input) {
        int bytes = Math.min(target.remaining(), input.readableBytes());
        input.readBytes(target.array(), target.arrayOffset() + target.position(), bytes);
        return !target.position(target.position() + bytes).hasRemaining();
    }
}
