package io.sluice.node.raft;

import io.sluice.node.raft.api.ContextThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Single thread that completes futures and calls the listener, in submission order. Its queue has no limit of its own,
 * but the submitters bound it: per tablet there are the entries in flight, one task for all effects that a follower has
 * accumulated, and role changes. After {@link #close}, tasks run on the submitter's thread.
 */
final class CallbackThread implements Executor {
    private final ScheduledExecutorService thread;
    private final Consumer<Throwable> fatal;

    CallbackThread(String name, Consumer<Throwable> fatal) {
        this.fatal = fatal;
        this.thread = new ScheduledThreadPoolExecutor(1, new ContextThreads(name));
    }

    @Override
    public void execute(Runnable task) {
        try {
            thread.execute(() -> guarded(task));
        } catch (RejectedExecutionException closed) {
            guarded(task);
        }
    }

    void schedule(Runnable task, long delayNanos) {
        try {
            var unused = thread.schedule(() -> guarded(task), delayNanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) {
            guarded(task);
        }
    }

    /** Runs the queued tasks, then stops; waits at most 2 s. */
    void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(2, TimeUnit.SECONDS)) {
                thread.shutdownNow();
            }
        } catch (InterruptedException e) {
            thread.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }

    private void guarded(Runnable task) {
        try {
            task.run();
        } catch (Throwable thrown) {
            fatal.accept(new IllegalStateException("a callback threw an exception", thrown));
        }
    }
}
