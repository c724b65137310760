package io.sluice.client.consumer;

import io.sluice.client.Output;
import io.sluice.client.consumer.HandlerResult.Failed;
import io.sluice.client.trace.TraceContext;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Thread pool of the message handlers. Its queue is bounded by the consumer's prefetch. */
final class HandlerThreads {
    private static final Logger LOG = LoggerFactory.getLogger(HandlerThreads.class);

    /** So many handlers that ignore their timeout are replaced by further threads. */
    private static final int ABANDONED_MAX = 100;

    private final MessageHandler handler;
    private final int concurrency;
    private final ThreadPoolExecutor pool;
    private int abandoned;

    HandlerThreads(MessageHandler handler, String queue, int concurrency) {
        this.handler = handler;
        this.concurrency = concurrency;
        AtomicInteger number = new AtomicInteger();
        this.pool = new ThreadPoolExecutor(
                concurrency, concurrency, 30, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
                    Thread thread = new Thread(work, "sluice-" + queue + "-" + number.incrementAndGet());
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
    }

    /** Called when a handler has finished with a message. */
    interface Ending {
        void handled(LeasedMessage item, HandlerResult result);
    }

    void handle(LeasedMessage item, Ending ending) {
        try {
            pool.execute(() -> run(item, ending));
        } catch (RejectedExecutionException e) {
            // The consumer has stopped. The message becomes visible again when its visibility timeout ends.
            LOG.debug("a message came after the consumer stopped");
        }
    }

    private void run(LeasedMessage item, Ending ending) {
        if (!item.take(LeasedMessage.Stage.WAITING, LeasedMessage.Stage.HANDLED)) {
            return;
        }
        HandlerResult result = Failed.because("");
        item.handlingBegins();
        Runnable leaveTrace =
                TraceContext.enter(item.message().systemAttributes().getOrDefault(TraceContext.HEADER, ""));
        try {
            List<Output> outputs = Delivery.outputsOf(handler, item.message());
            // An interrupt by the consumer has already taken the message away. This sees those of others.
            result = Thread.currentThread().isInterrupted()
                    ? Failed.because("the handler was interrupted")
                    : new HandlerResult.Succeeded(outputs);
        } catch (Reject e) {
            result = new Failed(Objects.requireNonNullElse(e.getMessage(), ""), /* rejected= */ true);
            LOG.warn("handler rejected message {}: {}", item.message().messageId(), e.getMessage(), e.getCause());
        } catch (Exception e) {
            // Catch everything: the message returns to the queue and the thread continues.
            result = Failed.because(told(e));
            LOG.warn("handler failed, message {} is given back", item.message().messageId(), e);
        } finally {
            leaveTrace.run();
            if (item.handlingEnds()) {
                countAbandoned(-1);
            } else {
                ending.handled(item, result);
            }
        }
    }

    /** Adds or removes the threads that stand in for handlers which have passed their timeout. */
    synchronized void countAbandoned(int change) {
        abandoned += change;
        int threads = concurrency + Math.max(0, Math.min(ABANDONED_MAX, abandoned));
        pool.setMaximumPoolSize(Math.max(threads, pool.getCorePoolSize()));
        pool.setCorePoolSize(threads);
        pool.setMaximumPoolSize(threads);
    }

    /** Formats an exception with its type and message. */
    private static String told(Exception failure) {
        String message = failure.getMessage();
        String name = failure.getClass().getSimpleName().isEmpty()
                ? failure.getClass().getName()
                : failure.getClass().getSimpleName();
        return message == null ? name : name + ": " + message;
    }

    void close() {
        pool.shutdown();
    }
}
