package io.sluice.node.machine.catalog;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.StoredPlacement;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.NodeRow;
import io.sluice.node.state.catalog.TabletRow;
import java.util.List;

/** Stores the members, and keeps the rows of nodes and tablets in step with them. */
public final class MemberRules {
    private static final Keys.Only ONLY = new Keys.Only();

    private MemberRules() {}

    static Reply set(Membership next, ApplyContext context) {
        Membership before = StoredPlacement.members(context.tx());
        if (next.equals(before)) {
            return Reply.Done.DONE;
        }
        if (context.tx().get(CatalogTables.CLUSTER, ONLY).isEmpty() || next.epoch() != before.epoch() + 1) {
            return new Reply.Rejected(RejectionCode.RESOURCE_BUSY);
        }
        store(context.tx(), next);
        context.catalogChanged();
        return Reply.Done.DONE;
    }

    /** Writes the members. A node that becomes a voter already has the tablets that are on every node. */
    public static void store(Tx tx, Membership next) {
        tx.put(CatalogTables.MEMBERS, ONLY, next);
        List<NodeId> voters = next.voters().stream().map(PeerId::node).toList();
        List<NodeId> before = tx.get(CatalogTables.TABLETS, new Keys.OfNumber(0))
                .orElseThrow()
                .members();
        before.stream()
                .filter(node -> !voters.contains(node))
                .forEach(node -> tx.delete(CatalogTables.NODES, new Keys.Text(node.value())));
        voters.stream()
                .filter(node -> !before.contains(node))
                .forEach(node -> tx.put(CatalogTables.NODES, new Keys.Text(node.value()), new NodeRow(false)));
        int tablets = StoredPlacement.get(tx).hasSets()
                ? 1
                : tx.get(CatalogTables.CLUSTER, ONLY).orElseThrow().nextTablet();
        for (int tablet = 0; tablet < tablets; tablet++) {
            Keys.OfNumber key = new Keys.OfNumber(tablet);
            TabletRow row = tx.get(CatalogTables.TABLETS, key).orElseThrow();
            List<NodeId> confirmed = voters.stream()
                    .filter(node -> row.confirmed().contains(node) || !before.contains(node))
                    .toList();
            tx.put(CatalogTables.TABLETS, key, new TabletRow(voters, confirmed, row.resources()));
        }
        PlacementRules.createSetsIfDue(tx);
    }
}
