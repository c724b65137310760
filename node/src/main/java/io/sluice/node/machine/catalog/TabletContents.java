package io.sluice.node.machine.catalog;

import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.StoredPlacement;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.model.stream.StreamDefinition;
import io.sluice.node.model.stream.StreamRevision;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ResourceRow;
import io.sluice.node.state.stream.StreamTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Tells which tablets a resource needs, and what becomes of it when one of them is abandoned. */
final class TabletContents {
    private TabletContents() {}

    static List<TabletId> tabletsOf(View view, ResourceId resource, ResourceRow row) {
        return definition(view, resource, row)
                .map(stream -> stream.revision().tablets())
                .orElse(List.of(row.tablet()));
    }

    /**
     * Up to so many resources with data on a tablet, without the deleted ones. A queue that relocates to it counts
     * while its source cannot say that it has the queue.
     */
    static SortedMap<ResourceId, ResourceRow> of(View view, TabletId tablet, int countMax) {
        SortedMap<ResourceId, ResourceRow> held = new TreeMap<>();
        Optional<ResourceId> arriving = Relocations.last(view)
                .filter(one -> one.isActive()
                        && one.target().equals(tablet)
                        && StoredPlacement.get(view).unavailable().contains(one.source()))
                .map(Relocation::resource);
        view.scan(CatalogTables.RESOURCES, Keys.OfResource.FIRST, Keys.OfResource.END, (key, row) -> {
            if (isOn(tablet, view, key.resource(), row) || arriving.equals(Optional.of(key.resource()))) {
                held.put(key.resource(), row);
            }
            return held.size() < countMax;
        });
        return held;
    }

    /**
     * A stream stays, and a new revision opens its lost shards again. Every other resource is deleted, except a
     * relocating queue: its target may have it, and the end of the relocation tells. Looks at as many resources as the
     * entry may, and returns the next if there are more.
     */
    static Optional<ResourceId> abandon(
            TabletId tablet, ResourceId from, ApplyContext context, Consumer<ResourceId> retire) {
        int[] left = {context.cleanup().isShared() ? context.cleanup().limit() : Integer.MAX_VALUE};
        List<ResourceId> next = new ArrayList<>();
        SortedMap<ResourceId, ResourceRow> held = new TreeMap<>();
        context.tx().scan(CatalogTables.RESOURCES, new Keys.OfResource(from), Keys.OfResource.END, (key, row) -> {
            if (left[0]-- == 0) {
                next.add(key.resource());
            } else if (isOn(tablet, context.tx(), key.resource(), row)
                    && Relocations.targetOf(context.tx(), key.resource()).isEmpty()) {
                held.put(key.resource(), row);
            }
            return next.isEmpty();
        });
        context.cleanup().spend(held.size());
        held.forEach((resource, row) -> definition(context.tx(), resource, row)
                .ifPresentOrElse(stream -> revise(resource, stream, context), () -> retire.accept(resource)));
        return next.stream().findFirst();
    }

    private static boolean isOn(TabletId tablet, View view, ResourceId resource, ResourceRow row) {
        return row.state() != ResourceRow.State.RETIRED
                && tabletsOf(view, resource, row).contains(tablet);
    }

    private static void revise(ResourceId resource, StreamDefinition stream, ApplyContext context) {
        StreamRevision next = stream.revision().after(stream.revision().number());
        context.tx()
                .put(
                        StreamTables.DEFINITIONS,
                        new Keys.OfResource(resource),
                        stream.withRevision(next).withVersion(stream.version() + 1));
        context.unconfirmed(resource, context.nowMillis());
    }

    private static Optional<StreamDefinition> definition(View view, ResourceId resource, ResourceRow row) {
        return row.name().kind().spansTablets()
                ? view.get(StreamTables.DEFINITIONS, new Keys.OfResource(resource))
                : Optional.empty();
    }
}
