package io.sluice.node.app.tasks;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Runs tasks periodically, with a pause between two runs of each. A task may block. A failed run does not cancel the
 * following ones.
 */
public final class PeriodicTasks implements AutoCloseable {
    /** Pauses of a multiple of this cost least. */
    public static final long TICK_MILLIS = Ticker.TICK_MILLIS;

    private static final long HURRIED_MILLIS = 20;
    private static final int HURRIED_RUNS_MAX = 250;

    private final Logger log;
    private final Ticker ticker;
    private final boolean ownsTicker;
    private final Set<Thread> running = new HashSet<>();
    private boolean closed;

    public PeriodicTasks(Logger log) {
        this(log, new Ticker(), true);
    }

    private PeriodicTasks(Logger log, Ticker ticker, boolean ownsTicker) {
        this.log = log;
        this.ticker = ticker;
        this.ownsTicker = ownsTicker;
    }

    /** For tasks that share the ticks of these, and can be stopped before them. */
    public PeriodicTasks newGroup() {
        return new PeriodicTasks(log, ticker, false);
    }

    public void every(long millis, String name, Runnable round) {
        every(() -> millis, name, round);
    }

    public void every(LongSupplier pauseMillis, String name, Runnable round) {
        repeat(pauseMillis, () -> false, name, round);
    }

    /** The first runs follow each other quickly, as long as the start of the node waits for them. */
    public void every(long millis, String name, Runnable round, BooleanSupplier awaited) {
        AtomicInteger hurriedRuns = new AtomicInteger(awaited.getAsBoolean() ? HURRIED_RUNS_MAX : 0);
        every(() -> hurriedRuns.get() > 0 ? HURRIED_MILLIS : millis, name, () -> {
            try {
                round.run();
            } finally {
                int left = hurriedRuns.getAndSet(0);
                hurriedRuns.set(left > 0 && awaited.getAsBoolean() ? left - 1 : 0);
            }
        });
    }

    public void until(BooleanSupplier done, long millis, String name, Runnable round) {
        repeat(() -> millis, done, name, round);
    }

    /** Runs a round now, beside the periodic ones. */
    public void once(String name, Runnable round) {
        ticker.schedule(0, () -> run(name, round));
    }

    private void repeat(LongSupplier pauseMillis, BooleanSupplier done, String name, Runnable round) {
        ticker.schedule(pauseMillis.getAsLong(), () -> {
            if (run(name, round) && !done.getAsBoolean()) {
                repeat(pauseMillis, done, name, round);
            }
        });
    }

    /** Returns false once these tasks are stopped. */
    private boolean run(String name, Runnable round) {
        try {
            if (begin()) {
                round.run();
            }
        } catch (CompletionException e) {
            // The cluster could not answer; the next run retries.
            log.info("periodic task {} did not complete, will retry: {}", name, String.valueOf(e.getCause()));
        } catch (RuntimeException e) {
            log.warn("periodic task {} failed, will retry", name, e);
        }
        return end();
    }

    private synchronized boolean begin() {
        return !closed && running.add(Thread.currentThread());
    }

    /** The thread goes on to tasks of other groups, which must not see an interrupt. */
    private synchronized boolean end() {
        running.remove(Thread.currentThread());
        Thread.interrupted();
        return !closed;
    }

    @Override
    public synchronized void close() {
        closed = true;
        running.forEach(Thread::interrupt);
        if (ownsTicker) {
            ticker.close();
        }
    }
}
