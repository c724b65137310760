package io.sluice.client.bench.fanout;

import com.google.common.collect.Lists;
import io.sluice.client.BatchResult;
import io.sluice.client.ConsumeListener;
import io.sluice.client.ConsumeOptions;
import io.sluice.client.ConsumeStream;
import io.sluice.client.QueueClient;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and deletes a queue's messages on one Consume stream. Each {@link #run} keeps the stream open for a moment.
 * What an ended stream has not acknowledged comes again.
 */
final class PushedReader implements ConsumeListener, Runnable {
    private static final int CREDIT = 2_000;
    private static final int STEP_MAX = 100;
    private static final long PAUSE_NANOS = 100_000_000;

    private final QueueClient queues;
    private final String queue;
    private final List<String> systemAttributes;
    private final Consumer<List<ReceivedMessage>> sink;
    private @Nullable ConsumeStream stream;
    private long lastTag;

    PushedReader(
            QueueClient queues, String queue, List<String> systemAttributes, Consumer<List<ReceivedMessage>> sink) {
        this.queues = queues;
        this.queue = queue;
        this.systemAttributes = systemAttributes;
        this.sink = sink;
    }

    @Override
    public void run() {
        synchronized (this) {
            if (stream == null) {
                stream = queues.consume(
                        queue,
                        new ConsumeOptions(
                                CREDIT, null, systemAttributes, List.of(), Duration.ZERO, "", /* keepsLeases= */ false),
                        this);
            }
        }
        LockSupport.parkNanos(PAUSE_NANOS);
    }

    @Override
    public void started(String nodeId) {}

    @Override
    public synchronized void received(List<ReceivedMessage> messages) {
        sink.accept(messages);
        for (List<ReceivedMessage> step : Lists.partition(messages, STEP_MAX)) {
            if (stream != null) {
                stream.acknowledge(step.stream().map(ReceivedMessage::receipt).toList(), ++lastTag);
            }
        }
    }

    @Override
    public synchronized void outcome(long tag, int succeeded, Map<String, BatchResult.Failure> failed) {
        if (stream != null) {
            stream.credit(succeeded + failed.size());
        }
    }

    @Override
    public synchronized void ended(SluiceException reason) {
        stream = null;
    }
}
