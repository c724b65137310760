package io.sluice.node.cluster.replica;

import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.ProposeFailure;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes digests of this node's replicas, one at a time, because each reads all rows of a tablet and competes with
 * regular work for disk and CPU.
 */
public final class ReplicaDigests implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaDigests.class);

    /** Maximum number of queued digests. */
    static final int WAITING_MAX = 16;

    private static final long CLOSE_SECONDS_MAX = 5;

    private final Source source;
    private final ThreadPoolExecutor one;

    public ReplicaDigests(Source source) {
        this.source = source;
        this.one = new ThreadPoolExecutor(
                1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(WAITING_MAX), ReplicaDigests::thread);
    }

    /** Computes digests. */
    public interface Source {
        /**
         * Computes the digest of a replica; blocks.
         *
         * @param wanted polled during the computation; once it returns false, the result is empty
         */
        Optional<ReplicaDigest> digest(TabletId tablet, BooleanSupplier wanted) throws IOException;
    }

    /**
     * Queues the computation of a digest, which reflects the replica at some moment after the call. Cancelling the
     * future stops the computation.
     */
    public CompletableFuture<ReplicaDigest> of(TabletId tablet) {
        CompletableFuture<ReplicaDigest> digest = new CompletableFuture<>();
        try {
            one.execute(() -> compute(tablet, digest));
        } catch (RejectedExecutionException e) {
            digest.completeExceptionally(
                    ProposeFailure.overloaded(WAITING_MAX + " digests wait already, or the node stops"));
        }
        return digest;
    }

    private void compute(TabletId tablet, CompletableFuture<ReplicaDigest> digest) {
        if (digest.isDone()) {
            return;
        }
        try {
            source.digest(
                            tablet,
                            () -> !digest.isDone() && !Thread.currentThread().isInterrupted())
                    .ifPresentOrElse(
                            digest::complete,
                            () -> digest.completeExceptionally(ProposeFailure.unknown("the digest was given up")));
        } catch (IOException | RuntimeException e) {
            digest.completeExceptionally(ProposeFailure.unknown(String.valueOf(e.getMessage())));
        }
    }

    private static Thread thread(Runnable task) {
        Thread thread = new Thread(task, "replica-digest");
        thread.setDaemon(true);
        return thread;
    }

    /** Stops the running computation and discards the queued ones. */
    @Override
    public void close() {
        one.shutdownNow();
        try {
            // The files of the copy must be closed before the storage engine is.
            if (!one.awaitTermination(CLOSE_SECONDS_MAX, TimeUnit.SECONDS)) {
                LOG.warn("the computation of a replica digest did not stop in time");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
