package io.sluice.node.app;

import io.sluice.node.raft.api.ContextThreads;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/** Runs tasks periodically, several at the same time. A failed run does not cancel the following ones. */
final class PeriodicTasks implements AutoCloseable {
    private static final int THREADS = 15;
    private static final long HURRIED_MILLIS = 20;
    private static final int HURRIED_RUNS_MAX = 250;

    private final Logger log;
    private final ScheduledThreadPoolExecutor executor;

    PeriodicTasks(Logger log) {
        this.log = log;
        this.executor = new ScheduledThreadPoolExecutor(THREADS, new ContextThreads("rounds"));
    }

    void every(long millis, String name, Runnable round) {
        var unused = executor.scheduleWithFixedDelay(() -> run(name, round), millis, millis, TimeUnit.MILLISECONDS);
    }

    /** The first runs follow each other quickly, as long as the start of the node waits for them. */
    void every(long millis, String name, Runnable round, BooleanSupplier awaited) {
        hurry(HURRIED_RUNS_MAX, () -> run(name, round), awaited, () -> every(millis, name, round));
    }

    void until(BooleanSupplier done, long millis, String name, Runnable round) {
        Runnable step = () -> {
            run(name, round);
            if (!done.getAsBoolean()) {
                until(done, millis, name, round);
            }
        };
        var unused = executor.schedule(step, millis, TimeUnit.MILLISECONDS);
    }

    /** Runs a round now, beside the periodic ones. */
    void once(String name, Runnable round) {
        executor.execute(() -> run(name, round));
    }

    private void hurry(int runsLeft, Runnable round, BooleanSupplier awaited, Runnable afterwards) {
        if (runsLeft == 0 || !awaited.getAsBoolean()) {
            afterwards.run();
            return;
        }
        Runnable step = () -> {
            round.run();
            hurry(runsLeft - 1, round, awaited, afterwards);
        };
        var unused = executor.schedule(step, HURRIED_MILLIS, TimeUnit.MILLISECONDS);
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
