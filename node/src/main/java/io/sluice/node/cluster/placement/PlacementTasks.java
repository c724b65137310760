package io.sluice.node.cluster.placement;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.cluster.DiskStatus;
import io.sluice.node.cluster.StatusPoll;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.raft.RaftHost;

/** Starts the periodic work of planning and moving on one node. */
public record PlacementTasks(
        Members members, RaftHost host, CatalogCache local, PlacementAdministration administration) {
    /** How soon each step of a move follows the one before. */
    private static final long STEP_MILLIS = 500;

    private static final long SIZES_MILLIS = 2_000;

    /** Repeats a task that may block. */
    public interface Scheduler {
        void every(long millis, String name, Runnable round);
    }

    public void start(Scheduler tasks, SpareTablets spares, DiskStatus disk, int foundingFormat, MeterRegistry meters) {
        PlacementCatalog catalog = administration.catalog();
        StatusPoll statuses = administration.statusPoll();
        PlacementDuty duty = new PlacementDuty(host, local, catalog, administration.survey(), statuses, foundingFormat);
        duty.measure(meters);
        tasks.every(STEP_MILLIS, "placement", () -> {
            spares.round(administration);
            duty.round();
        });
        tasks.every(STEP_MILLIS, "replica-mover", new ReplicaMover(members, host, local, catalog, statuses)::round);
        tasks.every(SIZES_MILLIS, "replica-sizes", () -> {
            if (local.placement().hasSets()) {
                disk.measureReplicas(host);
            }
        });
    }
}
