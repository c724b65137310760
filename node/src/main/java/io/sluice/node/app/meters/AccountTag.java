package io.sluice.node.app.meters;

import io.micrometer.core.instrument.Tags;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.Optional;
import java.util.function.BiFunction;

/** The label that tells apart equal names of two accounts. */
final class AccountTag {
    private AccountTag() {}

    /** Its value is empty while this node's replica of the catalog does not have the resource. */
    static Tags of(ResourceId resource, BiFunction<TabletId, Query, Optional<Reply>> replicas) {
        return Tags.of(
                "account",
                replicas.apply(TabletId.CATALOG, new CatalogQuery.GetName(resource))
                        .flatMap(reply ->
                                ((CatalogReply.Names) reply).names().stream().findFirst())
                        .map(ResourceName::account)
                        .orElse(""));
    }
}
