package io.sluice.node.edge.stream.read;

import io.sluice.node.api.call.ApiCall;
import io.sluice.node.cluster.memory.MemoryBudget;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the records that this node has read and their readers have not yet taken. Responses get small above a limit,
 * or when the memory budget is short, so readers that hang cannot stop the others. Thread-safe.
 */
final class ResponseBuffers {
    private static final long BUFFERED_BYTES_MAX = 64 << 20;

    /** With one more record and the sequence numbers, a response still fits gRPC's default limit of 4 MiB. */
    private static final int RESPONSE_BYTES = 2 << 20;

    private static final int SMALL_RESPONSE_BYTES = 16 << 10;

    private final AtomicLong buffered;

    ResponseBuffers(AtomicLong buffered) {
        this.buffered = buffered;
    }

    /** A response that has so many bytes takes no further record. */
    int responseBytesMax(ApiCall call) {
        return buffered.get() < BUFFERED_BYTES_MAX && call.memory().hasRoomFor(inMemory(call, 2L * RESPONSE_BYTES))
                ? RESPONSE_BYTES
                : SMALL_RESPONSE_BYTES;
    }

    /** Counts that a response has grown, until the call ends. Throws if the memory budget has no room for it. */
    void hold(ApiCall call, long bytesBefore, long bytesNow) {
        if (!call.memory().tryGrowTo(inMemory(call, bytesNow))) {
            throw MemoryBudget.exhausted();
        }
        buffered.addAndGet(bytesNow - bytesBefore);
        call.whenEnded(() -> buffered.addAndGet(bytesBefore - bytesNow));
    }

    /** AWS's protocols keep the records beside their base64. */
    private static long inMemory(ApiCall call, long bytes) {
        return call.isGrpc() ? bytes : 3 * bytes;
    }
}
