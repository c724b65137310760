package io.sluice.node.app.warmup;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a node that has started can carry load: when its code is compiled and its replicas have caught up. Until
 * then it is not ready and is given no leadership, but it replicates, votes and answers calls. Thread-safe.
 */
public final class WarmUp {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
    private static final long CHECK_MILLIS = 100;

    /** A founding or an election should not share the CPU with the load, which waits for so many times its limit. */
    private static final int WAIT_FACTOR = 5;

    /** A node that is needed is ready at once, but gives up its load only after this: a peer may just be slow. */
    private static final long NEEDED_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** More than an idle cluster writes, or one that gets a few resources. Real work then takes over the warm-up. */
    private static final long REAL_ENTRIES = 50;

    /** The load's own start is its largest cost, so a cluster that starts cold first waits for callers. */
    private static final long CALLERS_NANOS = TimeUnit.SECONDS.toNanos(6);

    private final Duration max;
    private final LongSupplier clockNanos;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private volatile boolean running;
    private volatile boolean ready;
    private volatile boolean behind;
    private volatile Consumer<Boolean> whenReady = now -> {};

    /** The work that warms the node. */
    public interface Load {
        /** Returns at once. */
        void start();

        /** Whether more of it would gain little. */
        boolean isDone();

        /** What it has done, for the log. */
        String summary();

        /** Returns at once. */
        void stop();
    }

    /** This node's place in its cluster. */
    public interface ClusterState {
        /** Whether it would be ready but for the warm-up. */
        boolean isServing();

        /** Whether the cluster has a majority only with this node. */
        boolean isNeeded();

        /** Whether the whole cluster starts, as at its founding or after a power loss. */
        boolean isColdStart();

        /** Whether its replicas have applied what their leaders had committed a moment ago. */
        boolean hasCaughtUp();

        /** The sum of its replicas' applied indexes. */
        long appliedEntries();
    }

    /**
     * @param max zero for no warm-up
     * @param clockNanos a monotonic clock
     */
    public WarmUp(Duration max, LongSupplier clockNanos) {
        this.max = max;
        this.clockNanos = clockNanos;
        this.running = !max.isZero();
    }

    /** True from the start of the process until the warm-up has ended. */
    public boolean isRunning() {
        return running;
    }

    /** Why the node is not ready; empty once it is warm, and while slow service is better than none. */
    public Optional<String> obstacle() {
        return ready ? Optional.empty() : Optional.of(behind ? "catching up" : "warming up");
    }

    /** Returns at once. {@code whenReady} learns each change of {@link #obstacle}, until the node stops. */
    public void start(Load load, ClusterState cluster, Consumer<Boolean> whenReady) {
        this.whenReady = whenReady;
        if (!running || cluster.isNeeded()) {
            running = false;
            setReady(true);
            return;
        }
        Thread thread = new Thread(() -> supervise(load, cluster), "warm-up");
        thread.setDaemon(true);
        thread.start();
    }

    /** Ends the warm-up because the node stops. */
    public synchronized void stop() {
        stopping.countDown();
    }

    private synchronized void setReady(boolean now) {
        if (now != ready && stopping.getCount() > 0) {
            ready = now;
            whenReady.accept(now);
        }
    }

    private void supervise(Load load, ClusterState cluster) {
        try {
            long waitEndsNanos = clockNanos.getAsLong() + WAIT_FACTOR * max.toNanos();
            while (!cluster.isServing() && clockNanos.getAsLong() - waitEndsNanos < 0) {
                if (stopping.await(CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
            long beganNanos = clockNanos.getAsLong();
            awaitEnd(load, cluster, beganNanos)
                    .ifPresent(reason -> LOG.atInfo()
                            .addKeyValue("reason", reason)
                            .addKeyValue("load", load.summary())
                            .addKeyValue(
                                    "tookMillis", TimeUnit.NANOSECONDS.toMillis(clockNanos.getAsLong() - beganNanos))
                            .log("warm-up ended"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            load.stop();
            setReady(true);
            running = stopping.getCount() == 0;
        }
    }

    /**
     * Catching up comes first, because it restores the cluster's redundancy, but it leaves the load half the time. It
     * has no limit itself: a rollout that went on would stop a node on which this one's tablets still depend.
     */
    private Optional<String> awaitEnd(Load load, ClusterState cluster, long beganNanos) throws InterruptedException {
        boolean started = false;
        boolean loaded = false;
        long lastNotNeededNanos = 0;
        long entriesAtFirst = Long.MAX_VALUE;
        do {
            long elapsedNanos = clockNanos.getAsLong() - beganNanos;
            boolean needed = cluster.isNeeded();
            boolean coldStart = cluster.isColdStart();
            setReady(needed || coldStart);
            lastNotNeededNanos = needed ? lastNotNeededNanos : elapsedNanos;
            if (elapsedNanos - lastNotNeededNanos >= NEEDED_NANOS) {
                return Optional.of("the cluster needs this node for a majority");
            }
            boolean caughtUp = cluster.hasCaughtUp();
            boolean late = elapsedNanos >= max.toNanos();
            behind = late && !caughtUp;
            if (late && caughtUp) {
                return Optional.of("warmUpMax has passed");
            }
            if (coldStart && caughtUp) {
                entriesAtFirst = Math.min(entriesAtFirst, cluster.appliedEntries());
                if (cluster.appliedEntries() - entriesAtFirst >= REAL_ENTRIES) {
                    return Optional.of("callers need the CPU");
                }
            }
            long delayNanos =
                    !caughtUp ? max.toNanos() / 2 : coldStart ? Math.min(max.toNanos() / 3, CALLERS_NANOS) : 0;
            if (!started && !needed && !late && elapsedNanos >= delayNanos) {
                started = true;
                load.start();
            }
            if (started && !loaded && (late || load.isDone())) {
                loaded = true;
                load.stop();
            }
            if (loaded && caughtUp) {
                return Optional.of("done");
            }
        } while (!stopping.await(CHECK_MILLIS, TimeUnit.MILLISECONDS));
        return Optional.empty();
    }
}
