package io.sluice.node.cluster.placement;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.cluster.Administration.Refusal;
import io.sluice.node.cluster.StatusPoll;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.Format;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.raft.api.Tablets;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the planner on the catalog's leader. Every node watches the others, so a new leader repairs without delay. */
public final class PlacementDuty {
    private static final Logger LOG = LoggerFactory.getLogger(PlacementDuty.class);

    private final Tablets tablets;
    private final CatalogCache local;
    private final PlacementCatalog catalog;
    private final Function<CatalogReply.Cluster, Layout> survey;
    private final int foundingFormat;
    private volatile long moves;
    private volatile long underReplicated;

    public PlacementDuty(
            Tablets tablets,
            CatalogCache local,
            PlacementCatalog catalog,
            NodeSurvey survey,
            StatusPoll statusPoll,
            int foundingFormat) {
        this.tablets = tablets;
        this.local = local;
        this.catalog = catalog;
        this.survey = cluster -> survey.layout(cluster, statusPoll.latest());
        this.foundingFormat = foundingFormat;
    }

    public void measure(MeterRegistry meters) {
        Gauge.builder("sluice.placement.moves", () -> moves)
                .description("tablets with a replica that is being moved")
                .register(meters);
        Gauge.builder("sluice.placement.under.replicated", () -> underReplicated)
                .description("placed tablets with fewer running replicas than wanted")
                .register(meters);
    }

    /** Runs one round; blocks. */
    public void round() {
        local.cluster().ifPresent(this::check);
        if (tablets.leads(TabletId.CATALOG)) {
            recordOutages(local.placement());
        }
    }

    private void recordOutages(Placement placement) {
        // The first change of a new cluster's placement must be the one that sets its defaults.
        if (placement.epoch() > 0 || foundingFormat < Format.PLACEMENT) {
            List<TabletId> down = catalog.router().unavailable().stream()
                    .filter(tablet -> !tablet.equals(TabletId.CATALOG))
                    .toList();
            propose(new CatalogCommand.SetPlacement(placement.withUnavailable(down), 0), placement);
        }
    }

    private void check(CatalogReply.Cluster cluster) {
        Placement placement = cluster.placement();
        boolean leads = tablets.leads(TabletId.CATALOG);
        if (placement.hasSets()) {
            Layout layout = survey.apply(cluster);
            moves = placement.moves().size();
            underReplicated = placement.sets().stream()
                    .filter(set -> layout.runningAmong(set.voters()) < layout.wantedReplicas())
                    .count();
            if (leads) {
                propose(next(layout), placement);
            }
        } else if (leads && placement.epoch() == 0 && foundingFormat >= Format.PLACEMENT) {
            // Only a new cluster: an upgraded one keeps its replicas until the operator decides.
            propose(
                    new CatalogCommand.SetPlacement(placement.withSettings(Placement.REPLICAS_DEFAULT, false), 0),
                    placement);
        }
    }

    private void propose(CatalogCommand.SetPlacement change, Placement before) {
        if (!change.placement().equals(before)) {
            change.placement().moves().stream()
                    .filter(move -> !before.sets().contains(move))
                    .forEach(move -> LOG.info(
                            "planning a move tablet={} from={} to={}", move.tablet(), move.voters(), move.target()));
            catalog.execute(TabletId.CATALOG, change);
        }
    }

    /** The planner's moves; after those, shared tablets until every node can lead one. */
    static CatalogCommand.SetPlacement next(Layout layout) {
        Placement planned = Planner.plan(layout);
        int missing = layout.stayingNodes()
                - (planned.sets().size() - planned.dedicated().size());
        if (planned.hasSets()
                && missing > 0
                && planned.moves().isEmpty()
                && !planned.balancingPaused()
                && layout.nodes().stream().allMatch(node -> node.isRunning() && layout.holdsWhatIsPlanned(node))) {
            try {
                return new PlacementChanges(layout).addShared(planned.sets().size() + 1, missing);
            } catch (Refusal noRoom) {
                LOG.debug("cannot add shared tablets: {}", noRoom.getMessage());
            }
        }
        return new CatalogCommand.SetPlacement(planned, 0);
    }
}
