package io.sluice.node.app.warmup;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a node that has started can carry load: when its code is compiled and its replicas have caught up. Until
 * then it is not ready and is given no leadership, but it replicates, votes and answers calls. Thread-safe.
 */
public final class WarmUp {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
    private static final long CHECK_MILLIS = 100;

    private final Duration max;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private volatile boolean running;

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

    /**
     * This node's place in its cluster.
     *
     * @param serving whether it would be ready but for the warm-up
     * @param needed whether the cluster has a majority only with this node
     * @param caughtUp whether its replicas have applied what their leaders had committed a moment ago
     */
    public record Standing(BooleanSupplier serving, BooleanSupplier needed, BooleanSupplier caughtUp) {}

    /** @param max zero for no warm-up */
    public WarmUp(Duration max) {
        this.max = max;
        this.running = !max.isZero();
    }

    /** True from the start of the process until the warm-up has ended. */
    public boolean isRunning() {
        return running;
    }

    /** Why the node is not ready; empty once the warm-up has ended. */
    public Optional<String> obstacle() {
        return running ? Optional.of("warming up, for at most " + max.toSeconds() + " s") : Optional.empty();
    }

    /** Returns at once. {@code whenWarm} does not run if the node stops first. */
    public void start(Load load, Standing standing, Runnable whenWarm) {
        if (!running || standing.needed().getAsBoolean()) {
            running = false;
            whenWarm.run();
            return;
        }
        Thread thread = new Thread(() -> supervise(load, standing, whenWarm), "warm-up");
        thread.setDaemon(true);
        thread.start();
    }

    /** Ends the warm-up because the node stops. */
    public void stop() {
        stopping.countDown();
    }

    private void supervise(Load load, Standing standing, Runnable whenWarm) {
        try {
            // A founding, an election or a copy must not share the CPU with the load.
            while (!standing.serving().getAsBoolean()) {
                if (stopping.await(CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
            long beganNanos = System.nanoTime();
            awaitEnd(load, standing, beganNanos)
                    .ifPresent(reason -> LOG.atInfo()
                            .addKeyValue("reason", reason)
                            .addKeyValue("load", load.summary())
                            .addKeyValue("tookMillis", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos))
                            .log("warm-up ended"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            load.stop();
            if (stopping.getCount() > 0) {
                running = false;
                whenWarm.run();
            }
        }
    }

    /** Catching up comes first, because it restores the cluster's redundancy, but it leaves the load half the time. */
    private Optional<String> awaitEnd(Load load, Standing standing, long beganNanos) throws InterruptedException {
        boolean started = false;
        boolean loaded = false;
        do {
            long elapsedNanos = System.nanoTime() - beganNanos;
            if (standing.needed().getAsBoolean()) {
                return Optional.of("the cluster needs this node for a majority");
            }
            if (elapsedNanos >= max.toNanos()) {
                return Optional.of("warmUpMax has passed");
            }
            boolean caughtUp = standing.caughtUp().getAsBoolean();
            if (!started && (caughtUp || elapsedNanos >= max.toNanos() / 2)) {
                started = true;
                load.start();
            }
            if (started && !loaded && load.isDone()) {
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
