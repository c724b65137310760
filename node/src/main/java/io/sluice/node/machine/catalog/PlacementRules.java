package io.sluice.node.machine.catalog;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.StoredPlacement;
import io.sluice.node.model.Limits;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.ReplicaSet;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ClusterRow;
import io.sluice.node.state.catalog.TabletRow;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Adds tablets, stores their replica sets, and keeps the rows of the tablets in step with those. */
final class PlacementRules {
    static final Reply TOO_MANY_TABLETS = new Reply.Rejected(RejectionCode.TOO_MANY, "tablets: " + Limits.TABLETS_MAX);
    private static final Keys.Only ONLY = new Keys.Only();
    private static final Reply BUSY = new Reply.Rejected(RejectionCode.RESOURCE_BUSY);

    private PlacementRules() {}

    /** Whether {@code count} more tablets are within the limit; compared so that no count can overflow. */
    static boolean fit(int next, int count) {
        return count >= 0 && count <= Limits.TABLETS_MAX - next;
    }

    /** Adds tablets that every member holds at first. */
    static Reply addTablets(int count, ApplyContext context) {
        Placement stored = StoredPlacement.get(context.tx());
        return StoredPlacement.members(context.tx()).isStable()
                ? change(Optional.of(stored).filter(any -> stored.epoch() > 0), count, context)
                : BUSY;
    }

    static Reply set(CatalogCommand.SetPlacement command, ApplyContext context) {
        Placement stored = StoredPlacement.get(context.tx());
        boolean votersUnknown = command.addedTablets() > 0
                && !stored.hasSets()
                && !StoredPlacement.members(context.tx()).isStable();
        return command.placement().epoch() != stored.epoch() || votersUnknown
                ? BUSY
                : change(Optional.of(command.placement()), command.addedTablets(), context);
    }

    private static Reply change(Optional<Placement> placement, int count, ApplyContext context) {
        Tx tx = context.tx();
        Optional<ClusterRow> cluster = tx.get(CatalogTables.CLUSTER, ONLY);
        if (cluster.isEmpty()) {
            return new Reply.Rejected(RejectionCode.NOT_READY, "the cluster is not formed");
        }
        int next = cluster.get().nextTablet();
        if (!fit(next, count)) {
            return TOO_MANY_TABLETS;
        }
        List<TabletId> added =
                IntStream.range(next, next + count).mapToObj(TabletId::new).toList();
        List<NodeId> members = row(tx, TabletId.CATALOG).members();
        added.forEach(tablet -> tx.put(CatalogTables.TABLETS, key(tablet), new TabletRow(members, List.of(), 0)));
        tx.put(CatalogTables.CLUSTER, ONLY, cluster.get().withNextTablet(next + count));
        placement.ifPresent(changed -> {
            StoredPlacement.put(tx, changed);
            changed.sets().forEach(set -> updateRow(tx, set));
            createSetsIfDue(tx);
        });
        context.catalogChanged();
        return new CatalogReply.TabletsAdded(added);
    }

    /**
     * Once there are more members than replicas, gives each data tablet a set of the voters that it has. They are
     * known only between changes of members. An added node is expected before it joins, so it copies no data tablet.
     */
    static void createSetsIfDue(Tx tx) {
        Placement stored = StoredPlacement.get(tx);
        Membership membership = StoredPlacement.members(tx);
        List<PeerId> voters = membership.epoch() > 0
                ? membership.voters()
                : row(tx, TabletId.CATALOG).members().stream()
                        .map(node -> new PeerId(node, ""))
                        .toList();
        boolean outgrown = stored.replicas() != Placement.EVERY_NODE
                && Math.max(voters.size(), membership.members().size()) > stored.replicas();
        if (!membership.isStable() || !(outgrown || stored.hasSets())) {
            return;
        }
        Placement changed = stored;
        int tablets = tx.get(CatalogTables.CLUSTER, ONLY).orElseThrow().nextTablet();
        for (int number = stored.sets().size() + 1; number < tablets; number++) {
            TabletId tablet = new TabletId(number);
            List<NodeId> confirmed = row(tx, tablet).confirmed();
            List<PeerId> created = voters.stream()
                    .filter(peer -> confirmed.contains(peer.node()))
                    .toList();
            changed = changed.with(new ReplicaSet(tablet, 0, voters, voters, created));
        }
        if (!changed.equals(stored)) {
            StoredPlacement.put(tx, changed);
        }
    }

    private static void updateRow(Tx tx, ReplicaSet set) {
        List<NodeId> confirmed = set.voters().stream()
                .filter(set.created()::contains)
                .map(PeerId::node)
                .toList();
        tx.get(CatalogTables.TABLETS, key(set.tablet()))
                .ifPresent(row -> tx.put(
                        CatalogTables.TABLETS,
                        key(set.tablet()),
                        new TabletRow(set.nodes(), confirmed, row.resources())));
    }

    private static TabletRow row(Tx tx, TabletId tablet) {
        return tx.get(CatalogTables.TABLETS, key(tablet)).orElseThrow();
    }

    private static Keys.OfNumber key(TabletId tablet) {
        return new Keys.OfNumber(tablet.value());
    }
}
