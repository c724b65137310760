package io.sluice.node.cluster.placement;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.cluster.ShrinkGuard;
import io.sluice.node.cluster.StatusPoll;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.raft.RaftHost;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** Starts the periodic work of planning and moving on one node. */
public record PlacementTasks(
        Members members,
        RaftHost host,
        CatalogCache local,
        PlacementAdministration administration,
        ShrinkGuard shrinks) {
    /** How soon each step of a move follows the one before. */
    private static final long STEP_MILLIS = 500;

    /** Topics and dead letters wait for a relocated queue until the catalog knows where it is. */
    private static final long RELOCATION_STEP_MILLIS = 100;

    /** Repeats a task that may block. */
    public interface Scheduler {
        void every(LongSupplier pauseMillis, String name, Runnable round);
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
        tasks.every(() -> STEP_MILLIS, "placement", () -> {
            spares.round(administration);
            duty.round();
        });
        ReplicaMover mover = new ReplicaMover(
                members, host, local, catalog, statuses, shrinks, round -> once.accept("replica-mover", round));
        tasks.every(() -> STEP_MILLIS, "replica-mover", mover::round);
        RelocationDuty relocations = new RelocationDuty(catalog.router(), this::lackOfRoom);
        tasks.every(
                () -> activeRelocation().isPresent() ? RELOCATION_STEP_MILLIS : STEP_MILLIS,
                "relocation",
                () -> activeRelocation()
                        .ifPresent(active -> relocations
                                .step(active, PlacementCatalog.stepDeadline())
                                .join()));
    }

    /** Empty on a node that does not lead the catalog. */
    private Optional<Relocation> activeRelocation() {
        return host.leads(TabletId.CATALOG)
                ? host.queryStale(TabletId.CATALOG, new CatalogQuery.GetRelocation())
                        .flatMap(RelocationCatalog::relocation)
                        .filter(Relocation::isActive)
                : Optional.empty();
    }

    private Optional<String> lackOfRoom(Relocation running) {
        return local.cluster()
                .flatMap(cluster -> new RelocationAdministration(administration)
                        .lackOfRoom(cluster, administration.statusPoll().latest(), running.target(), 0));
    }
}
