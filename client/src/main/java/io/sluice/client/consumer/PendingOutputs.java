package io.sluice.client.consumer;

import io.sluice.client.Output;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The outputs of one message, until a node has accepted or refused them. Not thread-safe. */
final class PendingOutputs {
    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final List<Output> outputs;
    private final int bytes;
    private long dueNanos;
    private long pauseNanos = FIRST_PAUSE_NANOS;

    PendingOutputs(List<Output> outputs, long nowNanos) {
        this.outputs = outputs;
        this.bytes = outputs.stream()
                .mapToInt(output -> output.sizeBytes() + output.traceHeader().length())
                .sum();
        this.dueNanos = nowNanos;
    }

    List<Output> outputs() {
        return outputs;
    }

    /** With their trace headers, for which a node has little room beyond the limit of a request. */
    int bytes() {
        return bytes;
    }

    boolean isDue(long nowNanos) {
        return nowNanos - dueNanos >= 0;
    }

    void backOff(long nowNanos) {
        dueNanos = nowNanos + pauseNanos;
        pauseNanos = Math.min(LONGEST_PAUSE_NANOS, 2 * pauseNanos);
    }
}
