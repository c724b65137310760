package io.sluice.client.consumer;

import io.sluice.client.trace.TraceContext;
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

    /** In code points. A node accepts reasons of up to 256 UTF-16 characters, and a code point may take two. */
    private static final int REASON_CHARS_MAX = 128;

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
        void handled(LeasedMessage item, boolean succeeded, String failure);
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
        boolean succeeded = false;
        String failure = "";
        item.handlingBegins();
        Runnable leaveTrace =
                TraceContext.enter(item.message().systemAttributes().getOrDefault(TraceContext.HEADER, ""));
        try {
            handler.handle(item.message());
            // An interrupt by the consumer has already taken the message away. This sees those of others.
            succeeded = !Thread.currentThread().isInterrupted();
            failure = succeeded ? "" : "the handler was interrupted";
        } catch (Exception e) {
            // Catch everything: the message returns to the queue and the thread continues.
            failure = told(e);
            LOG.warn("handler failed, message {} is given back", item.message().messageId(), e);
        } finally {
            leaveTrace.run();
            if (item.handlingEnds()) {
                countAbandoned(-1);
            } else {
                ending.handled(item, succeeded, failure);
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

    /** Formats an exception in one line with its type and message. */
    private static String told(Exception failure) {
        String message = failure.getMessage();
        String name = failure.getClass().getSimpleName().isEmpty()
                ? failure.getClass().getName()
                : failure.getClass().getSimpleName();
        String line = (message == null ? name : name + ": " + message).replaceAll("\\p{Cntrl}+", " ");
        return line.codePointCount(0, line.length()) <= REASON_CHARS_MAX
                ? line
                : line.substring(0, line.offsetByCodePoints(0, REASON_CHARS_MAX));
    }

    void close() {
        pool.shutdown();
    }
}
