package io.sluice.node.api.call;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.time.Duration;

/** What calls take of the {@link MemoryBudget}, and how many values a request may have. The same on every protocol. */
public final class CallMemory {
    /** How long a call waits for memory before it is throttled. */
    public static final Duration WAIT_MAX = Duration.ofSeconds(2);

    /** Members and list elements in a request. Each becomes an object that is many times its encoded size. */
    public static final int VALUES_MAX = 200_000;

    /** A call's own objects, whatever it carries. */
    private static final int CALL_BYTES = 2 << 10;

    /** Beyond this a response can only be that of a read, which may be dropped and repeated. */
    private static final int DROPPABLE_RESPONSE_BYTES = 256 << 10;

    private CallMemory() {}

    /** A request is in memory parsed, as a command and in a log entry. */
    public static long ofGrpcRequest(long bytes) {
        return CALL_BYTES + 3 * bytes;
    }

    /** The body of an HTTP request is kept as well. */
    public static long ofHttpRequest(long bytes) {
        return ofGrpcRequest(bytes) + bytes;
    }

    /** Counts a response until it has left the node. False if it must be dropped; the call is cancelled then. */
    public static boolean admitResponse(ApiCall call, int bytes, int copies) {
        if (bytes <= DROPPABLE_RESPONSE_BYTES) {
            call.memory().countAnyway((long) bytes * copies);
            return true;
        }
        boolean admitted = call.memory().tryGrowTo((long) bytes * copies);
        if (!admitted) {
            call.cancel();
        }
        return admitted;
    }

    /** Frees unread responses: closes a socket past its handlers, which would wait until all is written. */
    public static void disconnect(Channel channel) {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (first != null) {
            var unused = first.close();
        }
    }
}
