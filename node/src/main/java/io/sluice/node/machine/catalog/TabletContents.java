package io.sluice.node.machine.catalog;

import io.sluice.node.machine.ApplyContext;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.StreamDefinition;
import io.sluice.node.model.stream.StreamRevision;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ResourceRow;
import io.sluice.node.state.stream.StreamTables;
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

    /** Up to so many resources with data on a tablet, without the deleted ones. */
    static SortedMap<ResourceId, ResourceRow> of(View view, TabletId tablet, int countMax) {
        SortedMap<ResourceId, ResourceRow> held = new TreeMap<>();
        view.scan(CatalogTables.RESOURCES, Keys.OfResource.FIRST, Keys.OfResource.END, (key, row) -> {
            if (row.state() != ResourceRow.State.RETIRED
                    && tabletsOf(view, key.resource(), row).contains(tablet)) {
                held.put(key.resource(), row);
            }
            return held.size() < countMax;
        });
        return held;
    }

    /** A stream stays, and a new revision opens its lost shards again. Every other resource is deleted. */
    static void abandon(TabletId tablet, ApplyContext context, Consumer<ResourceId> retire) {
        of(context.tx(), tablet, Integer.MAX_VALUE)
                .forEach((resource, row) -> definition(context.tx(), resource, row)
                        .ifPresentOrElse(stream -> revise(resource, stream, context), () -> retire.accept(resource)));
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
