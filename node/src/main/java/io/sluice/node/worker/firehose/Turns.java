package io.sluice.node.worker.firehose;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Runs a bounded number of tasks for each key, in the order in which they come. Thread-safe. */
final class Turns {
    private final int runningMax;
    private final Executor threads;

    /** Invariant: a key is here exactly while one of its tasks runs, and tasks wait only while the most do. */
    private final Map<String, Line> lines = new HashMap<>();

    private static final class Line {
        private final Deque<CompletableFuture<Void>> waiting = new ArrayDeque<>();
        private int running;
    }

    /** @param threads has a thread for each task that blocks */
    Turns(int runningMax, Executor threads) {
        this.runningMax = runningMax;
        this.threads = threads;
    }

    <T> CompletableFuture<T> submit(String key, Supplier<CompletableFuture<T>> work) {
        return run(key, awaitTurn(key), work);
    }

    /** A task that has not begun when {@code wanted} ends is cancelled. */
    <T> CompletableFuture<T> submit(String key, CompletableFuture<?> wanted, Supplier<CompletableFuture<T>> work) {
        CompletableFuture<Void> turn = awaitTurn(key);
        var unused = wanted.whenComplete((ended, thrown) -> {
            if (stopWaiting(key, turn)) {
                turn.cancel(false);
            }
        });
        return run(key, turn, work);
    }

    private <T> CompletableFuture<T> run(
            String key, CompletableFuture<Void> turn, Supplier<CompletableFuture<T>> work) {
        return turn.thenComposeAsync(now -> work.get(), threads).whenComplete((done, thrown) -> {
            if (!turn.isCancelled()) {
                passOn(key).ifPresent(next -> next.complete(null));
            }
        });
    }

    private synchronized CompletableFuture<Void> awaitTurn(String key) {
        Line line = lines.computeIfAbsent(key, any -> new Line());
        if (line.running < runningMax) {
            line.running++;
            return CompletableFuture.allOf();
        }
        CompletableFuture<Void> turn = new CompletableFuture<>();
        line.waiting.add(turn);
        return turn;
    }

    private synchronized Optional<CompletableFuture<Void>> passOn(String key) {
        Line line = Objects.requireNonNull(lines.get(key));
        if (line.waiting.isEmpty() && --line.running == 0) {
            lines.remove(key);
        }
        return Optional.ofNullable(line.waiting.poll());
    }

    private synchronized boolean stopWaiting(String key, CompletableFuture<Void> turn) {
        Line line = lines.get(key);
        return line != null && line.waiting.removeIf(other -> other == turn);
    }
}
