package io.sluice.node.model.catalog;

import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;

/**
 * A tablet outside the shared pool. Tablets are never deleted, so one that loses its owner is spare for the next.
 *
 * @param label the kind and name of the owner, for operators
 */
public record DedicatedTablet(TabletId tablet, ResourceId owner, String label, long sinceMillis) {
    public static final ResourceId NO_OWNER = new ResourceId(0);

    public static DedicatedTablet spare(TabletId tablet) {
        return new DedicatedTablet(tablet, NO_OWNER, "spare", 0);
    }
}
