package io.sluice.node.edge.stream;

import io.sluice.node.edge.call.ApiCall;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the records that this node has read and their readers have not yet taken. Above a limit responses get small.
 * No read is refused or delayed, so readers that hang cannot stop the others. Thread-safe.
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
    int responseBytesMax() {
        return buffered.get() < BUFFERED_BYTES_MAX ? RESPONSE_BYTES : SMALL_RESPONSE_BYTES;
    }

    /** Counts bytes until the call ends. */
    void hold(ApiCall call, long bytes) {
        buffered.addAndGet(bytes);
        call.whenEnded(() -> buffered.addAndGet(-bytes));
    }
}
