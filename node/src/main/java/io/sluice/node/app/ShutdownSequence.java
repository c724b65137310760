package io.sluice.node.app;

import io.sluice.node.raft.api.ContextThreads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the started components in reverse order within a bounded time. A step that hangs is abandoned and one that
 * fails is logged; the remaining steps still run.
 */
final class ShutdownSequence {
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownSequence.class);

    private final Deque<Step> steps = new ArrayDeque<>();
    private boolean stopping;

    /** Stops one component; may throw or block. */
    interface Action {
        void run() throws Exception;
    }

    private record Step(String name, Action action) {}

    /**
     * Registers how to stop a component that has just started.
     *
     * @throws CancellationException if the shutdown has already begun; the component has been stopped by then
     */
    void add(String name, Action action) {
        Step step = new Step(name, action);
        synchronized (this) {
            if (!stopping) {
                steps.push(step);
                return;
            }
        }
        run(step, Duration.ofSeconds(1));
        throw new CancellationException("shutdown began while " + name + " was starting");
    }

    /**
     * Stops everything, last started first. Each step may take half of the remaining time. Returns true if all steps
     * succeeded in time.
     */
    boolean stop(Duration budget) {
        synchronized (this) {
            stopping = true;
        }
        long deadline = System.nanoTime() + budget.toNanos();
        boolean well = true;
        for (Step step = next(); step != null; step = next()) {
            long left = Math.max(0, deadline - System.nanoTime());
            well &= run(step, Duration.ofNanos(left / 2));
        }
        return well;
    }

    private synchronized @Nullable Step next() {
        return steps.poll();
    }

    private static boolean run(Step step, Duration limit) {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            long beganNanos = System.nanoTime();
            step.action.run();
            LOG.debug("stopped {} in {} ms", step.name, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos));
            return true;
        });
        Thread thread = new ContextThreads("stop-" + step.name).newThread(task);
        thread.start();
        try {
            return task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException failed) {
            LOG.atWarn()
                    .setCause(failed.getCause())
                    .addKeyValue("step", step.name)
                    .log("shutdown step failed");
        } catch (TimeoutException slow) {
            LOG.atWarn()
                    .addKeyValue("step", step.name)
                    .addKeyValue("limit", limit)
                    .log("shutdown step timed out");
            thread.interrupt();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
