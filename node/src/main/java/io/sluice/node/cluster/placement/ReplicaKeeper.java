package io.sluice.node.cluster.placement;

import io.sluice.node.cluster.DiskStatus;
import io.sluice.node.cluster.Formation;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.KnownTablet;
import io.sluice.node.model.catalog.MemberState;
import io.sluice.node.model.catalog.ReplicaSet;
import io.sluice.node.raft.RaftHost;
import io.sluice.node.raft.api.LostData;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and deletes this node's replicas as the catalog says. Each is created only once: if a recorded replica is
 * missing, its disk was lost, and an empty one must not replace it and vote.
 */
public final class ReplicaKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaKeeper.class);

    private final Members members;
    private final Formation formation;
    private final RaftHost host;
    private final CatalogCache local;
    private final PlacementCatalog catalog;
    private final DiskStatus disk;
    private final Set<TabletId> reportedLost = new HashSet<>();

    private enum Step {
        NONE,
        RECORD_VOTERS,
        CREATE,
        DELETE,
        REPORT_LOSS
    }

    public ReplicaKeeper(
            Members members,
            Formation formation,
            RaftHost host,
            CatalogCache local,
            PlacementCatalog catalog,
            DiskStatus disk) {
        this.members = members;
        this.formation = formation;
        this.host = host;
        this.local = local;
        this.catalog = catalog;
        this.disk = disk;
    }

    /** Runs one round; blocks. For one thread only. */
    public void round() {
        local.cluster().ifPresent(known -> {
            follow(known);
            formation.noteFounders(
                    known.members().stream().map(CatalogReply.Member::node).toList());
        });
    }

    /** Takes a step only if the catalog's leader agrees with this node's own catalog. */
    private void follow(CatalogReply.Cluster known) {
        // After reading the tablets, so that no tablet is created with older voters than the other nodes gave it.
        local.membership().ifPresent(formation::adopt);
        List<TabletId> due = known.tablets().stream()
                .map(KnownTablet::tablet)
                .filter(tablet -> nextStep(tablet, known) != Step.NONE)
                .toList();
        if (due.isEmpty()) {
            return;
        }
        CatalogReply.Cluster current =
                catalog.read(PlacementCatalog.stepDeadline()).join();
        for (TabletId tablet : due) {
            Step step = nextStep(tablet, current);
            try {
                if (step == nextStep(tablet, known)) {
                    take(step, tablet, current);
                }
            } catch (CompletionException | IOException e) {
                // One tablet must not block the following ones.
                LOG.warn("cannot change a replica, will retry tablet={} step={}: {}", tablet, step, e.toString());
            }
        }
    }

    private Step nextStep(TabletId tablet, CatalogReply.Cluster cluster) {
        Optional<ReplicaSet> set = cluster.placement().find(tablet);
        boolean held = host.lifecycle().exists(tablet);
        boolean wanted = set.map(one -> one.includes(members.peer())).orElse(true);
        boolean created = set.map(one -> one.created().contains(members.peer()))
                .orElseGet(() -> members.is(MemberState.JOINING)
                        ? held
                        : cluster.tablets().get(tablet.value()).confirmed().contains(members.self()));
        if (set.isEmpty() && !members.is(MemberState.ACTIVE) && !members.is(MemberState.JOINING)) {
            return Step.NONE;
        }
        if (held && !wanted) {
            return Step.DELETE;
        }
        if (wanted && !created) {
            int generation = cluster.placement().generation(tablet);
            return held && generation > 0 && host.generations().of(tablet) < generation ? Step.DELETE : Step.CREATE;
        }
        if (set.isPresent() && !host.placedVoters().are(tablet, set.get().voters())) {
            return Step.RECORD_VOTERS;
        }
        if (wanted && !held && !reportedLost.contains(tablet)) {
            return Step.REPORT_LOSS;
        }
        return Step.NONE;
    }

    private void take(Step step, TabletId tablet, CatalogReply.Cluster cluster) throws IOException {
        Optional<ReplicaSet> set = cluster.placement().find(tablet);
        if (set.isPresent()) {
            host.placedVoters().store(tablet, set.get().voters());
        }
        switch (step) {
            case CREATE -> {
                boolean founds =
                        set.filter(one -> one.voters().contains(members.peer())).isPresent();
                host.generations().prepare(tablet, cluster.placement().generation(tablet), founds);
                set.ifPresentOrElse(this::createPlaced, () -> createAsMember(tablet, cluster));
                LOG.info("created a replica of {}", tablet);
            }
            case DELETE -> {
                host.lifecycle().delete(tablet, () -> disk.replicaDeleted(tablet));
                LOG.info("deleted the replica of {}", tablet);
            }

            case REPORT_LOSS -> {
                reportedLost.add(tablet);
                LOG.error("this node has lost its replicas of [{}]: {}", tablet, LostData.REMEDY);
            }
            case NONE, RECORD_VOTERS -> {}
        }
    }

    private void createPlaced(ReplicaSet set) {
        host.create(set.tablet(), set.voters().contains(members.peer()) ? set.nodes() : List.of())
                .join();
        catalog.update(set, now -> now.createdOn(members.peer()));
    }

    private void createAsMember(TabletId tablet, CatalogReply.Cluster cluster) {
        List<NodeId> voters =
                cluster.members().stream().map(CatalogReply.Member::node).toList();
        boolean founds = voters.contains(members.self());
        host.create(tablet, founds ? voters : List.of()).join();
        if (founds) {
            catalog.execute(TabletId.CATALOG, new CatalogCommand.ConfirmReplica(tablet, members.self()));
        }
    }
}
