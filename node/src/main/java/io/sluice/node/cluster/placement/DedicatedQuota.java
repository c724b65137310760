package io.sluice.node.cluster.placement;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Holds the tablets that the resources of an account own to its quota. This is no rule of the catalog, because it must
 * come before the spare tablets are made. Its caller runs the commands of limited accounts one at a time.
 *
 * @param catalog answers a query at the catalog's leader
 * @param configured the tablets of an account whose quota has no value for them
 */
record DedicatedQuota(Function<Query, CompletableFuture<Reply>> catalog, int configured) {
    /** The tablets that a resource asks for, and those that its account may own. */
    private record Wish(ResourceName resource, int tablets, long quota) {}

    /** Whether the account of a command's resource has a limit. */
    CompletableFuture<Boolean> limits(Command command) {
        return wish(command).thenApply(Optional::isPresent);
    }

    /** Blocks. Empty if the command may run. */
    Optional<Reply> refusal(Command command) {
        return wish(command)
                .join()
                .filter(wish -> !exists(command) && !fits(wish))
                .map(wish -> new Reply.Rejected(
                        RejectionCode.LIMIT_REACHED,
                        "Account " + wish.resource().account() + " has a quota of " + wish.quota()
                                + " dedicated tablets."));
    }

    private CompletableFuture<Optional<Wish>> wish(Command command) {
        return switch (command) {
            case CatalogCommand.ReserveDedicated reserve -> wish(reserve.name(), reserve.tablets());
            case CatalogCommand.BeginRelocation begin -> wish(begin.resource(), 1);
            case StreamCommand.Spread spread -> wish(spread.stream(), spread.dedicatedTablets());
            default -> CompletableFuture.completedFuture(Optional.empty());
        };
    }

    private CompletableFuture<Optional<Wish>> wish(ResourceId resource, int tablets) {
        return nameOf(resource)
                .thenCompose(found -> found.map(name -> wish(name, tablets))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
    }

    private CompletableFuture<Optional<Wish>> wish(ResourceName resource, int tablets) {
        return catalog.apply(new CatalogQuery.ListAccounts(resource.account(), 1))
                .thenApply(CatalogReply.Accounts.class::cast)
                .thenApply(page -> page.find(resource.account())
                        .quota()
                        .orElse(page.defaultQuota().orDedicatedTablets(configured)))
                .thenApply(quota -> quota.dedicatedTablets().stream()
                        .mapToObj(limit -> new Wish(resource, tablets, limit))
                        .findFirst());
    }

    private boolean exists(Command command) {
        return command instanceof CatalogCommand.ReserveDedicated reserve
                && catalog.apply(new CatalogQuery.Locate(reserve.name())).join() instanceof CatalogReply.Placed;
    }

    private boolean fits(Wish wish) {
        var cluster = (CatalogReply.Cluster)
                catalog.apply(new CatalogQuery.DescribeCluster()).join();
        List<ResourceName> owners = cluster.placement().dedicated().stream()
                .flatMap(tablet -> nameOf(tablet.owner()).join().stream())
                .filter(owner -> owner.account().equals(wish.resource().account()))
                .toList();
        int more = wish.tablets() - Collections.frequency(owners, wish.resource());
        return more <= 0 || owners.size() + more <= wish.quota();
    }

    private CompletableFuture<Optional<ResourceName>> nameOf(ResourceId resource) {
        return catalog.apply(new CatalogQuery.GetName(resource))
                .thenApply(
                        reply -> ((CatalogReply.Names) reply).names().stream().findFirst());
    }
}
