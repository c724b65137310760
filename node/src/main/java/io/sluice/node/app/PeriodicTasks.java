package io.sluice.node.app;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/** Runs tasks periodically, several at the same time. A failed run does not cancel the following ones. */
final class PeriodicTasks implements AutoCloseable {
    private static final int THREADS = 8;

    private final Logger log;
    private final ScheduledThreadPoolExecutor executor;

    PeriodicTasks(Logger log) {
        this.log = log;
        this.executor = new ScheduledThreadPoolExecutor(THREADS, task -> {
            Thread thread = new Thread(task, "rounds");
            thread.setDaemon(true);
            return thread;
        });
    }

    void every(long millis, String name, Runnable round) {
        var unused = executor.scheduleWithFixedDelay(() -> run(name, round), millis, millis, TimeUnit.MILLISECONDS);
    }

    private void run(String name, Runnable round) {
        try {
            round.run();
        } catch (CompletionException e) {
            // The cluster could not answer; the next run retries.
            log.info("periodic task {} did not complete, will retry: {}", name, String.valueOf(e.getCause()));
        } catch (RuntimeException e) {
            log.warn("periodic task {} failed, will retry", name, e);
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
