package io.sluice.client.consumer;

import io.sluice.client.QueueClient;
import io.sluice.client.SluiceException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Consumes a queue. A node pushes messages, which are handled on {@link ConsumerSettings#concurrency} threads. The
 * consumer extends their visibility timeout meanwhile, deletes them when the handler returns, and returns them to the
 * queue when it throws. If the node fails, the consumer switches to another one and keeps the messages that it holds.
 * A message may be delivered more than once, as with every standard queue. Thread-safe.
 *
 * <pre>{@code
 * try (QueueConsumer consumer =
 *         QueueConsumer.start(client.queues(), "orders", ConsumerSettings.of(8), message -> ship(message))) {
 *     ...
 * }
 * }</pre>
 */
public final class QueueConsumer implements AutoCloseable {
    private static final Duration TICK_MAX = Duration.ofMillis(50);

    private final Consumption consumption;
    private final EventLoop loop;
    private final HandlerThreads handlers;
    private final Tally tally;
    private final Duration drain;

    private QueueConsumer(
            Consumption consumption, EventLoop loop, HandlerThreads handlers, Tally tally, Duration drain) {
        this.consumption = consumption;
        this.loop = loop;
        this.handlers = handlers;
        this.tally = tally;
        this.drain = drain;
    }

    /** Starts a consumer. */
    public static QueueConsumer start(
            QueueClient client, String queue, ConsumerSettings settings, MessageHandler handler) {
        return start(client, queue, settings, Long.MAX_VALUE, handler);
    }

    /**
     * Starts a consumer that handles at most {@code messagesMax} messages in all, repeated ones included, and asks for
     * no more than that. It must still be closed.
     */
    public static QueueConsumer start(
            QueueClient client, String queue, ConsumerSettings settings, long messagesMax, MessageHandler handler) {
        if (messagesMax < 1) {
            throw new IllegalArgumentException("messagesMax is at least 1, not " + messagesMax);
        }
        String name = queue.substring(queue.lastIndexOf('/') + 1);
        EventLoop loop = new EventLoop("sluice-consumer-" + name);
        HandlerThreads handlers = new HandlerThreads(handler, name, settings.concurrency());
        Tally tally = new Tally();
        Consumption consumption = new Consumption(client, queue, settings, messagesMax, handlers, loop, tally);
        loop.post(consumption::connect);
        loop.every(TICK_MAX, consumption::tick);
        return new QueueConsumer(consumption, loop, handlers, tally, settings.drain());
    }

    /** Returns the statistics since the start. */
    public ConsumerStats stats() {
        return tally.snapshot();
    }

    /**
     * Returns a future that completes when the consumer has stopped: normally after {@link #close}, or exceptionally
     * with {@link SluiceException} when the queue does not exist or the client was closed.
     */
    public CompletableFuture<ConsumerStats> stopped() {
        return consumption.stopped().copy();
    }

    /**
     * Stops the consumer. It receives no new messages, returns waiting ones to the queue, and lets running handlers
     * finish within {@link ConsumerSettings#drain}; then it interrupts them and returns their messages. Blocks for at
     * most a few seconds longer than the drain time. Has no effect when the consumer has already stopped.
     */
    @Override
    public void close() {
        loop.post(() -> consumption.drain(drain));
        try {
            consumption.stopped().get(drain.toMillis() + 10_000, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // Already stopped, or not in time: unacknowledged messages are delivered again.
        } finally {
            handlers.close();
            loop.close();
        }
    }
}
