package io.sluice.node.raft;

import com.google.common.util.concurrent.MoreExecutors;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/**
 * The threads that fetch checkpoints. A move may take hours at its limited rate, so a voter that is behind never waits
 * for one, and the catalog waits for nothing. Ratis requests one fetch per replica at a time, which bounds the queues.
 */
final class FetchThreads implements AutoCloseable {
    private final ExecutorService catalog = thread();
    private final ExecutorService voters = thread();

    private final ExecutorService moves = thread();

    /** Runs the tasks of one replica, one at a time. */
    Executor of(TabletId tablet, BooleanSupplier movesHere) {
        return tablet.equals(TabletId.CATALOG)
                ? catalog
                : MoreExecutors.newSequentialExecutor(
                        task -> (movesHere.getAsBoolean() ? moves : voters).execute(task));
    }

    @Override
    public void close() {
        List.of(catalog, voters, moves).forEach(ExecutorService::shutdownNow);
    }

    private static ExecutorService thread() {
        return Executors.newSingleThreadExecutor(new DefaultThreadFactory("raft-fetch", true));
    }
}
