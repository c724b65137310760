package io.sluice.node.worker.pipe;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Where a pipe brings its batches. All methods run on the pipe's executor. */
public interface Sink<T> {
    /** How many further batches it takes now. */
    int room();

    /** How many items the next batches should have at most. */
    default int itemsMax() {
        return Integer.MAX_VALUE;
    }

    /**
     * A failed future means that the sink is unavailable, and is no failure of the items.
     *
     * @param sent may be run, on any thread, once the sink no longer holds the items
     */
    CompletableFuture<Outcome> deliver(List<T> items, Runnable sent);

    /** Called four times a second. */
    default void tick() {}

    /** No further batch will come. Can be repeated. */
    default void drain() {}

    /** Ends the running deliveries early, if it can. */
    default void abort() {}
}
