package io.sluice.node.raft.transport;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Runs the tasks of each key in their order, so that one that blocks delays no other key. Thread-safe. */
public final class SerialExecutors<K> {
    private final Executor threads;

    /** A key is present while a thread runs its tasks. */
    private final Map<K, Deque<Runnable>> waiting = new HashMap<>();

    public SerialExecutors(Executor threads) {
        this.threads = threads;
    }

    /** The next task begins when this one has returned. The result fails at once if so many are waiting already. */
    public <T> CompletableFuture<T> submit(K key, int waitingMax, Callable<CompletableFuture<? extends T>> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        boolean taken = offer(key, waitingMax, () -> {
            try {
                var unused = task.call().whenComplete((value, thrown) -> {
                    if (thrown == null) {
                        result.complete(value);
                    } else {
                        result.completeExceptionally(thrown);
                    }
                });
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        });
        return taken ? result : CompletableFuture.failedFuture(new IOException("too many requests are waiting"));
    }

    private boolean offer(K key, int waitingMax, Runnable task) {
        synchronized (this) {
            Deque<Runnable> tasks = waiting.get(key);
            if (tasks != null) {
                return tasks.size() < waitingMax && tasks.add(task);
            }
            waiting.put(key, new ArrayDeque<>(0));
        }
        boolean begun = false;
        try {
            threads.execute(() -> {
                for (Runnable next = task; next != null; next = nextOrEnd(key)) {
                    next.run();
                }
            });
            begun = true;
        } finally {
            if (!begun) {
                end(key);
            }
        }
        return true;
    }

    private synchronized void end(K key) {
        waiting.remove(key);
    }

    private synchronized @Nullable Runnable nextOrEnd(K key) {
        Runnable next = Objects.requireNonNull(waiting.get(key)).poll();
        if (next == null) {
            waiting.remove(key);
        }
        return next;
    }
}
