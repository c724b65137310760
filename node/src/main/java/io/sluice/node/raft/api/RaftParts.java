package io.sluice.node.raft.api;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.machine.Machine;
import io.sluice.node.model.TabletId;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Dependencies of the Raft layer on the others.
 *
 * @param machines creates the state machine of a tablet, a new object on every call
 * @param stores opens the rows of a replica
 * @param listener is told about role changes and applied entries
 * @param checkpoints fetches rows from other nodes
 * @param clockMillis the cluster clock, epoch milliseconds; may jump in either direction
 * @param meters registry for metrics
 * @param fatal called with errors that make it unsafe to continue; ends the process
 */
public record RaftParts(
        Function<TabletId, Machine> machines,
        TabletStore.Opener stores,
        TabletListener listener,
        CheckpointSource checkpoints,
        LongSupplier clockMillis,
        MeterRegistry meters,
        Consumer<Throwable> fatal) {
    public RaftParts withFatal(Consumer<Throwable> other) {
        return new RaftParts(machines, stores, listener, checkpoints, clockMillis, meters, other);
    }
}
