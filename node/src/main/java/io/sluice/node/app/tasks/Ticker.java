package io.sluice.node.app.tasks;

import io.sluice.node.raft.api.ContextThreads;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs tasks that may block at shared ticks, so that an idle node seldom wakes. One thread runs those of a tick in
 * turn. If that takes long, each task that is left gets a thread of its own. Thread-safe.
 */
final class Ticker implements AutoCloseable {
    static final long TICK_MILLIS = 500;

    /** How long a task waits for those before it. */
    private static final long TURN_MILLIS = 50;

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(new ContextThreads("ticker"));
    private final ExecutorService workers = Executors.newCachedThreadPool(new ContextThreads("rounds"));
    private final Map<Long, Queue<Runnable>> byTick = new HashMap<>();

    /** A delay of a tick or more is rounded to the nearest tick. */
    void schedule(long millis, Runnable task) {
        if (millis < TICK_MILLIS) {
            later(millis, () -> workers.execute(task));
            return;
        }
        long nowMillis = Math.floorDiv(System.nanoTime(), TimeUnit.MILLISECONDS.toNanos(1));
        long tick = Math.floorDiv(nowMillis + millis + TICK_MILLIS / 2, TICK_MILLIS);
        synchronized (this) {
            byTick.computeIfAbsent(tick, first -> {
                        later(tick * TICK_MILLIS - nowMillis, () -> run(tick));
                        return new ConcurrentLinkedQueue<>();
                    })
                    .add(task);
        }
    }

    private synchronized void run(long tick) {
        Queue<Runnable> tasks = Objects.requireNonNull(byTick.remove(tick));
        Runnable inTurn = () -> {
            for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                task.run();
            }
        };
        workers.execute(inTurn);
        later(TURN_MILLIS, () -> tasks.forEach(left -> workers.execute(inTurn)));
    }

    private void later(long millis, Runnable step) {
        try {
            var unused = timer.schedule(step, millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            // The node is stopping.
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        workers.shutdownNow();
    }
}
