package io.sluice.node.leader.quota;

import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.Optional;

/** How the catalog's leader reaches the tablets to measure their usage. All methods block. */
public interface ClusterReader {

    /** Whether this node leads the catalog, and all nodes know quotas. */
    boolean isInCharge();

    /** Those that can hold resources. */
    List<TabletId> dataTablets();

    /** Asks the nearest replica; empty if the tablet does not answer, or has no leader. */
    Optional<Reply> query(TabletId tablet, Query query);

    void executeInCatalog(Command command);

    /** Empty for a resource that was deleted. */
    default Optional<ResourceName> name(ResourceId resource) {
        return query(TabletId.CATALOG, new CatalogQuery.GetName(resource))
                .flatMap(reply -> ((CatalogReply.Names) reply).names().stream().findFirst());
    }
}
