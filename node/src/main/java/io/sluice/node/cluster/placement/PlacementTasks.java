package io.sluice.node.cluster.placement;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.cluster.ShrinkGuard;
import io.sluice.node.cluster.StatusPoll;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.raft.RaftHost;
import java.util.function.BiConsumer;

/** Starts the periodic work of planning and moving on one node. */
public record PlacementTasks(
        Members members,
        RaftHost host,
        CatalogCache local,
        PlacementAdministration administration,
        ShrinkGuard shrinks) {
    /** How soon each step of a move follows the one before. */
    private static final long STEP_MILLIS = 500;

    /** Repeats a task that may block. */
    public interface Scheduler {
        void every(long millis, String name, Runnable round);
    }

    /** @param once runs a task that may block */
    public void start(
            Scheduler tasks,
            BiConsumer<String, Runnable> once,
            SpareTablets spares,
            int foundingFormat,
            MeterRegistry meters) {
        PlacementCatalog catalog = administration.catalog();
        StatusPoll statuses = administration.statusPoll();
        PlacementDuty duty = new PlacementDuty(host, local, catalog, administration.survey(), statuses, foundingFormat);
        duty.measure(meters);
        tasks.every(STEP_MILLIS, "placement", () -> {
            spares.round(administration);
            duty.round();
        });
        ReplicaMover mover = new ReplicaMover(
                members, host, local, catalog, statuses, shrinks, round -> once.accept("replica-mover", round));
        tasks.every(STEP_MILLIS, "replica-mover", mover::round);
    }
}
