package io.sluice.node.edge.resource;

import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.model.ResourceName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Answers with several queries of the catalog what one could not without holding up its entries.
 *
 * @param catalog answers one query
 */
public record CatalogPages(Function<Query, CompletableFuture<Reply>> catalog) {

    /** The open shards and the on-demand streams of an account. */
    public record StreamCounts(int openShards, int onDemand) {}

    /** A page of names that is full unless it is the last, however many deleted names lie between them. */
    public CompletableFuture<CatalogReply.Names> names(CatalogQuery.ListNames first) {
        List<ResourceName> names = new ArrayList<>();
        return follow(first, reply -> {
                    CatalogReply.Names part = (CatalogReply.Names) reply;
                    names.addAll(part.names());
                    return part.resumeAfter().isEmpty()
                            ? Optional.empty()
                            : Optional.of(new CatalogQuery.ListNames(
                                    first.kind(),
                                    first.account(),
                                    first.prefix(),
                                    part.resumeAfter(),
                                    first.namesMax() - names.size()));
                })
                .thenApply(last -> new CatalogReply.Names(names, ((CatalogReply.Names) last).more()));
    }

    public CompletableFuture<StreamCounts> streamCounts(String account) {
        StreamCounts[] sum = {new StreamCounts(0, 0)};
        return follow(StreamQuery.Inventory.after(account, 0), reply -> {
                    StreamReply.Inventory part = (StreamReply.Inventory) reply;
                    sum[0] = new StreamCounts(
                            sum[0].openShards + part.openShards(),
                            sum[0].onDemand + part.onDemand().size());
                    return part.resumeAfter() == 0
                            ? Optional.empty()
                            : Optional.of(StreamQuery.Inventory.after(account, part.resumeAfter()));
                })
                .thenApply(last -> sum[0]);
    }

    /** Asks until a reply leads to no further query, and completes with that reply. Ready replies do not nest calls. */
    private CompletableFuture<Reply> follow(Query first, Function<Reply, Optional<Query>> next) {
        CompletableFuture<Reply> asked = catalog.apply(first);
        while (asked.isDone() && !asked.isCompletedExceptionally()) {
            Optional<Query> query = next.apply(asked.join());
            if (query.isEmpty()) {
                return asked;
            }
            asked = catalog.apply(query.get());
        }
        return asked.thenCompose(reply -> next.apply(reply)
                .map(query -> follow(query, next))
                .orElseGet(() -> CompletableFuture.completedFuture(reply)));
    }
}
