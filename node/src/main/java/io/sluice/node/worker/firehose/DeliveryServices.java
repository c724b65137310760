package io.sluice.node.worker.firehose;

import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.model.stream.BatchPlan;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** What all deliveries of a node share. */
public record DeliveryServices(Destinations destinations, StoreTurns turns, MemoryBudget memory) {
    /** The records, their encoding, and its copy in one array. */
    private static final int COPIES = 3;

    private static final long BATCH_BYTES_MAX = 32 << 20;
    private static final Duration MEMORY_WAIT = Duration.ofSeconds(10);

    /** So that a batch takes a fifth of the budget at most. */
    long batchBytesMax() {
        return Math.min(BATCH_BYTES_MAX, memory.limitBytes() / 5 / COPIES);
    }

    /** All deliveries count as one account, and so leave room for calls. */
    <T> CompletableFuture<T> withMemoryFor(
            BatchPlan plan, Function<MemoryBudget.Reservation, CompletableFuture<T>> work) {
        MemoryBudget.Reservation reservation = memory.open("deliveries");
        // A node with a larger heap may have made the plan, and reading needs memory too.
        return reservation
                .growTo(Math.min(COPIES * plan.bytes(), memory.limitBytes() / 2), MEMORY_WAIT)
                .thenCompose(reserved -> work.apply(reservation))
                .whenComplete((done, thrown) -> reservation.close());
    }
}
