package io.sluice.node.worker.pipe;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Where a pipe takes its batches from. A source is the pipe's only buffer: it reads no more than is wanted, and drops
 * what has failed in order to read it again. All methods run on the pipe's executor.
 */
public interface Source<T> {
    /** Items that a sink takes together. */
    interface Batch<T> {
        /** See {@link RunningSteps#position}. */
        long position();

        /** Hands over its items, at least one, and forgets their payloads. Called once. */
        List<T> takeItems();

        /** The sink no longer holds the payloads either. */
        void freeMemory();

        /** Frees the batch's memory. Completes, and never fails, when the outcome is stored or given up. */
        CompletableFuture<?> settle(Outcome outcome);
    }

    /** @param changed to be run when a batch may be ready */
    void start(Runnable changed);

    /** Prepares so many batches, and gives back those that are ready beyond them. */
    void want(int batches, int itemsMax);

    Optional<Batch<T>> next();

    /** Whether the pipe runs here and is not paused. An active one may still want nothing, while its sink is full. */
    default void setActive(boolean active) {}

    /** Called four times a second. */
    default void tick() {}

    /** Gives back what it still holds. Never fails. */
    default CompletableFuture<?> close() {
        return CompletableFuture.allOf();
    }
}
