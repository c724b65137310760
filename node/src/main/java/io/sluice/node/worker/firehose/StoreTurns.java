package io.sluice.node.worker.firehose;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Runs one task at a time for each store, so that a store that hangs holds one batch in memory and delays no other. A
 * pipe has at most one task here. Thread-safe.
 */
public final class StoreTurns {
    private final Executor threads;

    /** Invariant: a store is here exactly while one of its tasks runs. These are the others. */
    private final Map<String, Deque<Runnable>> waiting = new HashMap<>();

    /** @param threads has a thread for each task that blocks */
    public StoreTurns(Executor threads) {
        this.threads = threads;
    }

    Executor threads() {
        return threads;
    }

    /** A task that has not begun when {@code attempt} ends is dropped. */
    <T> CompletableFuture<T> submit(String store, CompletableFuture<?> attempt, Supplier<CompletableFuture<T>> work) {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        Runnable task = () -> turn.complete(null);
        CompletableFuture<T> result = turn.thenComposeAsync(now -> work.get(), threads)
                .whenComplete((done, thrown) -> next(store).ifPresent(Runnable::run));
        if (beginOrWait(store, task)) {
            task.run();
        }
        var unused = attempt.whenComplete((ended, thrown) -> drop(store, task));
        return result;
    }

    private synchronized boolean beginOrWait(String store, Runnable task) {
        Deque<Runnable> others = waiting.putIfAbsent(store, new ArrayDeque<>());
        if (others != null) {
            others.add(task);
        }
        return others == null;
    }

    private synchronized Optional<Runnable> next(String store) {
        Optional<Runnable> next = Optional.ofNullable(waiting.get(store)).map(Deque::poll);
        if (next.isEmpty()) {
            waiting.remove(store);
        }
        return next;
    }

    private synchronized void drop(String store, Runnable task) {
        Optional.ofNullable(waiting.get(store)).ifPresent(others -> others.remove(task));
    }
}
