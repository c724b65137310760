package io.sluice.node.api.resource;

import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;

/** A resource with its name, its id and the tablet that stores it. */
public record LocatedResource(ResourceName name, ResourceId id, TabletId tablet) {
    public static LocatedResource of(ResourceName name, CatalogReply.Placed placed) {
        return new LocatedResource(name, placed.resource(), placed.tablet());
    }

    public boolean isFifo() {
        return Names.isFifo(name.name());
    }
}
