package io.sluice.node.cluster;

import io.netty.util.Timeout;
import io.netty.util.Timer;
import io.netty.util.TimerTask;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A timer whose thread sleeps until a task is due. Netty's own wakes a hundred times a second. */
public final class TicklessTimer implements Timer {
    private static final Logger LOG = LoggerFactory.getLogger(TicklessTimer.class);

    /** Due times are rounded up to this, so that neighbours share a wake-up. */
    private static final long RESOLUTION_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long DELAY_NANOS_MAX = Long.MAX_VALUE / 2;

    private final ScheduledThreadPoolExecutor thread =
            new ScheduledThreadPoolExecutor(1, new DefaultThreadFactory("timer", true));

    public TicklessTimer() {
        thread.setRemoveOnCancelPolicy(true);
    }

    @Override
    public Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
        long nanos = Math.max(0, Math.min(DELAY_NANOS_MAX, unit.toNanos(delay)));
        Scheduled timeout = new Scheduled(task);
        long rounded = nanos + Math.floorMod(-System.nanoTime() - nanos, RESOLUTION_NANOS);
        timeout.future = thread.schedule(timeout::run, rounded, TimeUnit.NANOSECONDS);
        return timeout;
    }

    /** Drops the tasks that wait. */
    @Override
    public Set<Timeout> stop() {
        thread.shutdownNow();
        return Set.of();
    }

    private final class Scheduled implements Timeout {
        private final TimerTask task;
        private final AtomicBoolean decided = new AtomicBoolean();
        private volatile boolean expired;
        private volatile @Nullable Future<?> future;

        Scheduled(TimerTask task) {
            this.task = task;
        }

        void run() {
            expired = decided.compareAndSet(false, true);
            try {
                if (expired) {
                    task.run(this);
                }
            } catch (Exception e) {
                LOG.warn("a task of the timer failed", e);
            }
        }

        @Override
        public Timer timer() {
            return TicklessTimer.this;
        }

        @Override
        public TimerTask task() {
            return task;
        }

        @Override
        public boolean isExpired() {
            return expired;
        }

        @Override
        public boolean isCancelled() {
            return future != null && future.isCancelled();
        }

        @Override
        public boolean cancel() {
            boolean first = decided.compareAndSet(false, true);
            if (first) {
                Objects.requireNonNull(future).cancel(false);
            }
            return first;
        }
    }
}
