package io.sluice.node.worker.firehose;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * One thread for each store, so that a store that hangs holds one batch in memory and delays no other. A pipe has at
 * most one task here. Thread-safe.
 */
public final class DeliveryThreads implements AutoCloseable {
    private final Map<String, ThreadPoolExecutor> threads = new ConcurrentHashMap<>();

    /** A task that has not begun when {@code attempt} ends is dropped. */
    <T> CompletableFuture<T> submit(String store, CompletableFuture<?> attempt, Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable task = () -> {
            try {
                result.complete(work.call());
            } catch (Exception e) {
                result.completeExceptionally(e);
            }
        };
        ThreadPoolExecutor thread = threads.computeIfAbsent(
                store,
                any -> new ThreadPoolExecutor(
                        0,
                        1,
                        1,
                        TimeUnit.MINUTES,
                        new LinkedBlockingQueue<>(),
                        new DefaultThreadFactory("delivery", true)));
        thread.execute(task);
        var unused = attempt.whenComplete((ended, thrown) -> thread.remove(task));
        return result;
    }

    @Override
    public void close() {
        threads.values().forEach(ThreadPoolExecutor::shutdownNow);
    }
}
