package io.sluice.node.raft.read;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.command.Reply;
import io.sluice.node.raft.api.ContextThreads;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the queries of a node's leaders, and their callers' callbacks. On a thread of Ratis, or one that delivers the
 * replies to writes, a large response would hold up the writes of several tablets.
 */
public final class ReadThreads implements AutoCloseable {
    /** Each thread can hold a response, so their number is limited also on large machines. */
    static final int THREADS = Math.min(16, 2 + Runtime.getRuntime().availableProcessors());

    /** All long polls ask again at once after a change of leader. A query that waits holds no rows. */
    static final int WAITING_MAX = 65_536;

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(WAITING_MAX),
            new ContextThreads("raft-read"));
    private final ScanExecutor scans;

    /** Creates the threads; {@code room} tells whether the CPU has time for a scan at full speed. */
    public ReadThreads(MeterRegistry meters, BooleanSupplier room) {
        this.scans = new ScanExecutor(meters, room);
    }

    /** Completes a reply with the result of a query, which is skipped if the reply is cancelled first. */
    public void run(CompletableFuture<Reply> reply, Supplier<Reply> query) {
        try {
            var unused = reply.completeAsync(query, threads);
        } catch (RejectedExecutionException e) {
            reply.completeExceptionally(
                    threads.isShutdown()
                            ? ProposeFailure.notLeader("the node is stopping", Optional.empty())
                            : ProposeFailure.overloaded("too many reads are waiting"));
        }
    }

    /** The same for a query that scans many rows; see {@link ScanExecutor}. */
    public void scan(CompletableFuture<Reply> reply, Function<BooleanSupplier, Reply> query) {
        scans.run(reply, query);
    }

    /** Ends the scans, which keep replicas from closing. */
    public void endScans() {
        scans.close();
    }

    /** Ends the scans. Other queries that wait still run. */
    @Override
    public void close() {
        scans.close();
        threads.shutdown();
    }
}
