package io.sluice.node.cluster.placement;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Limits the tablets that the resources of one account own. Its caller runs one command at a time.
 *
 * @param catalog answers a query at the catalog's leader; may block
 */
record DedicatedQuota(Function<Query, Reply> catalog, int tabletsMax) {
    boolean isUnlimited() {
        return tabletsMax >= Limits.TABLETS_MAX - 1;
    }

    boolean allows(Command command) {
        if (isUnlimited()) {
            return true;
        }
        if (command instanceof CatalogCommand.ReserveDedicated reserve) {
            boolean exists = catalog.apply(new CatalogQuery.Locate(reserve.name())) instanceof CatalogReply.Placed;
            return exists || allows(reserve.name(), reserve.tablets());
        }
        if (command instanceof CatalogCommand.BeginRelocation begin) {
            return nameOf(begin.resource()).allMatch(name -> allows(name, 1));
        }
        return !(command instanceof StreamCommand.Spread spread)
                || nameOf(spread.stream()).allMatch(name -> allows(name, spread.dedicatedTablets()));
    }

    private boolean allows(ResourceName resource, int wanted) {
        CatalogReply.Cluster cluster = (CatalogReply.Cluster) catalog.apply(new CatalogQuery.DescribeCluster());
        List<ResourceName> owners = cluster.placement().dedicated().stream()
                .flatMap(tablet -> nameOf(tablet.owner()))
                .filter(owner -> owner.account().equals(resource.account()))
                .toList();
        int more = wanted - Collections.frequency(owners, resource);
        return more <= 0 || owners.size() + more <= tabletsMax;
    }

    private Stream<ResourceName> nameOf(ResourceId resource) {
        return ((CatalogReply.Names) catalog.apply(new CatalogQuery.GetName(resource))).names().stream();
    }
}
