package io.sluice.node.raft.read;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.model.Limits;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Runs queries that scan many rows on a few threads of their own. If the queue is full, the reply is {@link
 * RejectionCode#BROWSE_BUSY}. Each query has a time limit and pauses regularly, longer while the CPU is busy, so that
 * sends and receives keep most of the CPU time.
 */
final class ScanExecutor implements AutoCloseable {
    static final int THREADS = 2;
    static final int WAITING_MAX = 16;

    /** Time after which a query returns what it has found so far. */
    private static final long READ_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /** How long a query works between pauses. */
    private static final long WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /** The same while the CPU is busy: a send or receive may have to wait this long for a processor. */
    private static final long BUSY_WORK_NANOS = TimeUnit.MICROSECONDS.toNanos(250);

    /** Minimum pause, in percent of the time worked. */
    private static final int REST_PERCENT = 50;

    /**
     * Messages that a query scans per second while the CPU is busy: a million in eight seconds, which takes an eighth
     * of two cores at 2 us per message.
     */
    private static final long BUSY_MESSAGES_PER_SECOND = 125_000;

    private static final long BUSY_STEP_NANOS =
            TimeUnit.SECONDS.toNanos(1) * Limits.BROWSE_STEP / BUSY_MESSAGES_PER_SECOND;

    private final ThreadPoolExecutor threads;
    private final Counter refused;
    private final BooleanSupplier room;
    private volatile boolean closed;

    /** Creates the threads; {@code room} tells whether the CPU has time for a query at full speed. */
    ScanExecutor(MeterRegistry meters, BooleanSupplier room) {
        this.room = room;
        this.threads = new ThreadPoolExecutor(
                THREADS, THREADS, 30, TimeUnit.SECONDS, new ArrayBlockingQueue<>(WAITING_MAX), task -> {
                    Thread made = new Thread(task, "raft-scan");
                    made.setDaemon(true);
                    return made;
                });
        threads.allowCoreThreadTimeOut(true);
        this.refused = Counter.builder("sluice.scans.refused")
                .description("browses and searches that were refused because too many were waiting")
                .register(meters);
        Gauge.builder("sluice.scans.running", threads, ThreadPoolExecutor::getActiveCount)
                .description("browses and searches that are running")
                .register(meters);
    }

    /**
     * Runs a query, passing it a supplier that pauses it and tells whether to continue. The query also ends when its
     * reply is cancelled.
     */
    void run(CompletableFuture<Reply> reply, Function<BooleanSupplier, Reply> query) {
        try {
            threads.execute(() -> answer(query, reply));
        } catch (RejectedExecutionException full) {
            refused.increment();
            reply.complete(new Reply.Rejected(RejectionCode.BROWSE_BUSY, Integer.toString(THREADS + WAITING_MAX)));
        }
    }

    private void answer(Function<BooleanSupplier, Reply> query, CompletableFuture<Reply> reply) {
        if (reply.isDone()) {
            return;
        }
        try {
            reply.complete(query.apply(new Pace(reply)));
        } catch (RuntimeException e) {
            reply.completeExceptionally(e);
        }
    }

    /** Ends running queries at their next step; queued ones do not start. */
    @Override
    public void close() {
        closed = true;
        threads.shutdownNow();
    }

    /**
     * How long to pause after some work: a share of the time worked, or longer to keep to the rate for a busy CPU. Pass
     * 0 steps while the CPU has room.
     */
    static long restNanos(long workedNanos, long steps, long sinceBeganNanos) {
        return Math.max(workedNanos * REST_PERCENT / 100, steps * BUSY_STEP_NANOS - sinceBeganNanos);
    }

    /** Tells one query whether to continue, and pauses it. */
    private final class Pace implements BooleanSupplier {
        private final CompletableFuture<Reply> reply;
        private final long beganNanos = System.nanoTime();
        private final boolean crowded = !room.getAsBoolean();
        private long workingSinceNanos = beganNanos;
        private long steps;

        Pace(CompletableFuture<Reply> reply) {
            this.reply = reply;
        }

        @Override
        public boolean getAsBoolean() {
            long nowNanos = System.nanoTime();
            if (closed || reply.isDone() || nowNanos - beganNanos > READ_NANOS_MAX) {
                return false;
            }
            steps++;
            long workedNanos = nowNanos - workingSinceNanos;
            if (workedNanos >= (crowded ? BUSY_WORK_NANOS : WORK_NANOS)) {
                LockSupport.parkNanos(restNanos(workedNanos, crowded ? steps : 0, nowNanos - beganNanos));
                workingSinceNanos = System.nanoTime();
            }
            return true;
        }
    }
}
