package io.sluice.node.model.catalog;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import java.util.List;

/**
 * A tablet as the catalog knows it.
 *
 * @param ready true if every member has created its replica
 * @param confirmed the members that have created their replica
 */
public record KnownTablet(TabletId tablet, boolean ready, List<NodeId> confirmed, long resources) {
    public KnownTablet {
        confirmed = List.copyOf(confirmed);
    }

    /** Whether this is a data tablet that holds resources or can take the first. */
    public boolean servesData() {
        return !tablet.equals(TabletId.CATALOG) && (ready || resources > 0);
    }
}
