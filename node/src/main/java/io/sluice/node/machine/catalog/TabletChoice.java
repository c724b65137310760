package io.sluice.node.machine.catalog;

import io.sluice.node.machine.part.Hashes;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.TabletRow;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Counts the resources of each tablet, and chooses the tablet for a further one. */
final class TabletChoice {
    private TabletChoice() {}

    /**
     * The candidate with the fewest resources. On a tie the name decides. Taking turns instead would put the busy
     * queues together, whenever each service creates as many queues as there are tablets.
     */
    static Optional<TabletId> emptiest(View view, List<TabletId> candidates, ResourceName name, int format) {
        return candidates.stream()
                .min(Comparator.<TabletId>comparingLong(
                                tablet -> row(view, tablet).resources())
                        .thenComparingLong(tablet -> format >= Format.PLACEMENT_BY_NAME ? rank(name, tablet) : 0)
                        .thenComparing(Comparator.naturalOrder()));
    }

    static void count(Tx tx, TabletId tablet, int change) {
        TabletRow row = row(tx, tablet);
        tx.put(
                CatalogTables.TABLETS,
                new Keys.OfNumber(tablet.value()),
                new TabletRow(row.members(), row.confirmed(), row.resources() + change));
    }

    /** Java specifies the hash of a string, so it is equal on all replicas. */
    private static long rank(ResourceName name, TabletId tablet) {
        return Hashes.mix(Hashes.mix(name.name().hashCode()) + tablet.value());
    }

    private static TabletRow row(View view, TabletId tablet) {
        return view.get(CatalogTables.TABLETS, new Keys.OfNumber(tablet.value()))
                .orElseThrow();
    }
}
