package io.sluice.node.worker.firehose;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Runs the tasks of each key in the order in which they come, side by side while their weights fit. The first always
 * fits. Thread-safe.
 */
final class Turns {
    private final LongSupplier weightMax;
    private final Executor threads;

    /** Invariant: a key is here exactly while one of its tasks runs. */
    private final Map<String, Line> lines = new HashMap<>();

    private static final class Line {
        private final Deque<Turn> waiting = new ArrayDeque<>();
        private long runningWeight;
    }

    private record Turn(long weight, CompletableFuture<Void> begun) {}

    /** @param threads has a thread for each task that blocks */
    Turns(LongSupplier weightMax, Executor threads) {
        this.weightMax = weightMax;
        this.threads = threads;
    }

    /** For a task of the weight 1. */
    <T> CompletableFuture<T> submit(String key, Supplier<CompletableFuture<T>> work) {
        return run(key, new Turn(1, new CompletableFuture<>()), work);
    }

    /** A task that has not begun when {@code wanted} ends is cancelled. */
    <T> CompletableFuture<T> submit(
            String key, long weight, CompletableFuture<?> wanted, Supplier<CompletableFuture<T>> work) {
        Turn turn = new Turn(Math.max(1, weight), new CompletableFuture<>());
        CompletableFuture<T> result = run(key, turn, work);
        var unused = wanted.whenComplete((ended, thrown) -> change(key, line -> {
            if (line.waiting.remove(turn)) {
                threads.execute(() -> turn.begun().cancel(false));
            }
        }));
        return result;
    }

    private <T> CompletableFuture<T> run(String key, Turn turn, Supplier<CompletableFuture<T>> work) {
        CompletableFuture<T> result = turn.begun()
                .thenComposeAsync(now -> work.get(), threads)
                .whenComplete((done, thrown) -> {
                    if (!turn.begun().isCancelled()) {
                        change(key, line -> line.runningWeight -= turn.weight());
                    }
                });
        change(key, line -> line.waiting.add(turn));
        return result;
    }

    /** Then begins the tasks that fit, outside the lock. */
    private void change(String key, Consumer<Line> change) {
        List<Turn> admitted = new ArrayList<>();
        synchronized (this) {
            Line line = lines.computeIfAbsent(key, any -> new Line());
            change.accept(line);
            while (!line.waiting.isEmpty()
                    && (line.runningWeight == 0
                            || line.runningWeight + line.waiting.element().weight() <= weightMax.getAsLong())) {
                line.runningWeight += line.waiting.element().weight();
                admitted.add(line.waiting.remove());
            }
            if (line.runningWeight == 0) {
                lines.remove(key);
            }
        }
        admitted.forEach(turn -> turn.begun().complete(null));
    }
}
