package io.sluice.node.machine.part;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.DedicatedTablet;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import java.util.List;
import java.util.Locale;

/** Reads and writes the placement in the catalog, and hands out dedicated tablets. */
public final class StoredPlacement {
    private static final Keys.Only ONLY = new Keys.Only();

    private StoredPlacement() {}

    public static Placement get(View view) {
        return view.get(CatalogTables.PLACEMENT, ONLY).orElse(Placement.INITIAL);
    }

    public static void put(Tx tx, Placement changed) {
        tx.put(CatalogTables.PLACEMENT, ONLY, changed.inNextEpoch());
    }

    /** The shared tablets that take new resources: the ready ones with a leader, or all ready ones if none has. */
    public static List<TabletId> sharedTablets(View view) {
        Placement placement = get(view);
        List<TabletId> ready = CatalogTables.readyTablets(view).stream()
                .filter(placement::isShared)
                .toList();
        List<TabletId> led = ready.stream()
                .filter(tablet -> !placement.unavailable().contains(tablet))
                .toList();
        return led.isEmpty() ? ready : led;
    }

    /** Up to so many spare tablets that are ready and have a leader. */
    public static List<TabletId> spares(View view, int count) {
        List<TabletId> ready = CatalogTables.readyTablets(view);
        Placement placement = get(view);
        return placement.ownedBy(DedicatedTablet.NO_OWNER).stream()
                .filter(tablet ->
                        ready.contains(tablet) && !placement.unavailable().contains(tablet))
                .limit(count)
                .toList();
    }

    public static Reply needsSpares(int count) {
        return new Reply.Rejected(RejectionCode.SPARE_TABLETS_NEEDED, Integer.toString(count));
    }

    public static void dedicate(Tx tx, List<TabletId> spares, ResourceId owner, long nowMillis) {
        for (TabletId tablet : spares) {
            ResourceName name = tx.get(CatalogTables.RESOURCES, new Keys.OfResource(owner))
                    .orElseThrow()
                    .name();
            String label = name.kind().name().toLowerCase(Locale.ROOT) + " " + name.name();
            put(tx, get(tx).with(new DedicatedTablet(tablet, owner, label, nowMillis)));
        }
    }

    public static void release(Tx tx, ResourceId owner) {
        get(tx).ownedBy(owner).forEach(tablet -> put(tx, get(tx).with(DedicatedTablet.spare(tablet))));
    }

    /** Epoch 0 until the members are recorded. */
    public static Membership members(View view) {
        return view.get(CatalogTables.MEMBERS, new Keys.Only()).orElse(new Membership(0, List.of()));
    }
}
