package io.sluice.node.machine.assembly;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.machine.catalog.Relocations;
import io.sluice.node.machine.part.StoredPlacement;
import io.sluice.node.machine.relocation.CopiedTables;
import io.sluice.node.machine.relocation.Residences;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.DedicatedTablet;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.tablet.RelocationRow;
import io.sluice.node.state.tablet.RelocationTables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Leaves each queue on one tablet, whichever steps of its relocations the cuts fell between. Each tablet must have
 * reached its {@link LaterCut} first.
 */
public final class RelocationCuts {
    private static final Keys.Only ONLY = new Keys.Only();
    private static final String RESTORED = "the cluster was restored";

    private final List<? extends CutTablet> tablets;

    RelocationCuts(List<? extends CutTablet> tablets) {
        this.tablets = tablets;
    }

    /** The last entry of a tablet whose offer another one has taken; 0 for none. */
    long handedOverUntil(TabletId source) {
        return tablets.stream()
                .flatMap(tablet -> tablet.get(RelocationTables.HAND_OVERS, new Keys.OfNumber(source.value())).stream())
                .reduce(0L, Math::max);
    }

    /**
     * Ends every relocation on its tablets. The tablet that has opened a queue last keeps it, and every other copy is
     * deleted. All tablets get the highest number, so they refuse the parts that are still in outboxes and logs.
     */
    public void endOnTablets() {
        List<RelocationRow> last = tablets.stream()
                .flatMap(tablet -> tablet.read(RelocationTables::last).stream())
                .toList();
        if (last.isEmpty()) {
            return;
        }
        RelocationRow newest = Collections.max(last, Comparator.comparingLong(RelocationRow::number));
        SortedMap<ResourceId, Long> arrivals = new TreeMap<>();
        for (CutTablet tablet : tablets) {
            tablet.resources(RelocationTables.RESIDENCES).stream()
                    .filter(queue -> hasQueue(tablet, queue.resource()))
                    .forEach(queue ->
                            arrivals.merge(queue.resource(), relocationOf(tablet, queue.resource()), Math::max));
        }
        tablets.stream().skip(1).forEach(tablet -> endOn(tablet, newest, arrivals));
    }

    /** Makes the catalog name the tablets that have the queues now. */
    void endInCatalog() {
        CutTablet catalog = tablets.getFirst();
        catalog.read(Relocations::last).filter(Relocation::isActive).ifPresent(active -> {
            boolean arrived = hasQueue(tablets.get(active.target().value()), active.resource());
            TabletId holder = arrived ? active.target() : active.source();
            catalog.apply(new CatalogCommand.EndRelocation(active.number(), Optional.of(holder), RESTORED));
        });
        for (int number = 1; number < tablets.size(); number++) {
            CutTablet tablet = tablets.get(number);
            TabletId holder = new TabletId(number);
            for (Keys.OfResource queue : tablet.resources(QueueTables.SETTINGS)) {
                long relocation = relocationOf(tablet, queue.resource());
                catalog.get(CatalogTables.RESOURCES, queue)
                        .filter(row -> !row.tablet().equals(holder) || row.relocation() != relocation)
                        .ifPresent(row -> catalog.write(tx -> place(tx, queue.resource(), holder, relocation)));
            }
        }
    }

    private static void place(Tx tx, ResourceId queue, TabletId holder, long relocation) {
        Relocations.place(tx, queue, holder, relocation);
        if (StoredPlacement.get(tx).ownedBy(DedicatedTablet.NO_OWNER).contains(holder)) {
            StoredPlacement.dedicate(tx, List.of(holder), queue, 0);
        }
    }

    private static void endOn(CutTablet tablet, RelocationRow newest, SortedMap<ResourceId, Long> arrivals) {
        List<ResourceId> copies = new ArrayList<>();
        tablet.read(RelocationTables::last)
                .filter(row -> row.stage() == RelocationRow.Stage.RECEIVING)
                .ifPresent(row -> copies.add(row.resource()));
        arrivals.forEach((queue, relocation) -> {
            if (hasQueue(tablet, queue) && relocationOf(tablet, queue) < relocation) {
                copies.add(queue);
            }
        });
        // No caller of the new cluster knows a former tablet.
        List<Keys.OfResource> former = tablet.resources(RelocationTables.RESIDENCES).stream()
                .filter(queue -> copies.contains(queue.resource()) || !hasQueue(tablet, queue.resource()))
                .toList();
        tablet.write(tx -> {
            copies.forEach(queue -> CopiedTables.drop(tx, queue));
            former.forEach(queue -> tx.delete(RelocationTables.RESIDENCES, queue));
            tx.deleteRange(RelocationTables.HAND_OVERS, new Keys.OfNumber(0), new Keys.OfNumber(Limits.TABLETS_MAX));
            tx.delete(RelocationTables.COPY, ONLY);
            RelocationTables.putLast(tx, RelocationRow.ended(newest.number(), newest.resource(), RESTORED));
        });
    }

    private static boolean hasQueue(CutTablet tablet, ResourceId queue) {
        return tablet.read(view -> CopiedTables.hasQueue(view, queue));
    }

    private static long relocationOf(CutTablet tablet, ResourceId queue) {
        return tablet.read(view -> Residences.relocationOf(view, queue));
    }
}
