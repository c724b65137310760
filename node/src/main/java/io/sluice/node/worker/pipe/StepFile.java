package io.sluice.node.worker.pipe;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Copies the {@link RunningSteps} to a file, on a thread of its own, so that no pipe waits for a disk that hangs. A
 * mapped file would be worse: a thread that waits for its page stops all others at the next garbage collection. Nothing
 * is synced, because the kernel keeps what a process has written.
 */
public final class StepFile {
    /** Filling a heap takes longer. */
    private static final Duration PAUSE = Duration.ofMillis(5);

    private final FileChannel channel;
    private final Executor writer;
    private final AtomicBoolean due = new AtomicBoolean();

    private StepFile(FileChannel channel, Executor writer) {
        this.channel = channel;
        this.writer = writer;
    }

    /** @param writer has one thread */
    public static RunningSteps open(FileChannel channel, Executor writer) throws IOException {
        ByteBuffer slots = ByteBuffer.allocate(RunningSteps.BYTES);
        channel.read(slots, 0);
        RunningSteps steps = new RunningSteps(slots, new StepFile(channel, writer)::changed);
        channel.write(steps.snapshot(), 0);
        return steps;
    }

    private void changed(RunningSteps steps) {
        if (!due.getAndSet(true)) {
            writer.execute(() -> write(steps));
        }
    }

    private void write(RunningSteps steps) {
        due.set(false);
        try {
            channel.write(steps.snapshot(), 0);
        } catch (IOException expected) {
            // The node notices a failing disk by itself, and the next change writes all slots again.
        }
        Uninterruptibles.sleepUninterruptibly(PAUSE);
    }
}
