package io.sluice.node.edge.resource;

import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes resources. Each attempt of a call looks the name up anew, so a retry finds no resource, or a new one of that
 * name.
 */
public record Deletions(ResourceRouting routing) {
    private static final Logger LOG = LoggerFactory.getLogger(Deletions.class);

    private static final Set<ErrorShape> NOT_FOUND =
            Set.of(ErrorShape.RESOURCE_NOT_FOUND, ErrorShape.QUEUE_DOES_NOT_EXIST);

    /** No resource has this id, so the catalog rejects the command unless it has a reply for the request id. */
    private static final CatalogCommand CACHED_REPLY_PROBE = new CatalogCommand.Retire(new ResourceId(0));

    /**
     * Ends as the attempt does, but succeeds if that finds nothing because an earlier attempt has deleted it.
     *
     * @param id of a call whose first step is a command of the catalog
     */
    public CompletableFuture<Void> succeedIfRetried(ApiCall call, CallId id, CompletableFuture<?> attempt) {
        return CompletableFuture.allOf(attempt).exceptionallyCompose(thrown -> {
            if (!(Failures.cause(thrown) instanceof ApiFailure failure
                    && NOT_FOUND.contains(failure.error().shape()))) {
                return CompletableFuture.failedFuture(thrown);
            }
            return hasSucceeded(call, id).thenAccept(succeeded -> {
                if (!succeeded) {
                    throw failure;
                }
            });
        });
    }

    /**
     * Whether an earlier attempt of the call has succeeded in the catalog. Changes nothing, and fails if the catalog
     * refuses the id: it belongs to another request, or has expired.
     */
    public CompletableFuture<Boolean> hasSucceeded(ApiCall call, CallId id) {
        return routing.execute(call, TabletId.CATALOG, id.step(0), CACHED_REPLY_PROBE)
                .thenApply(reply -> !(reply instanceof Reply.Rejected));
    }

    /**
     * Hides a resource and deletes its rows. The reply is that of the catalog and may be a rejection. If the rows
     * cannot be deleted now, the leader of the catalog does it later.
     */
    public CompletableFuture<Reply> delete(ApiCall call, LocatedResource resource, CallId id) {
        return delete(call, resource, id, List.of(resource.tablet()));
    }

    /** Deletes a resource that has rows on the given tablets. */
    public CompletableFuture<Reply> delete(
            ApiCall call, LocatedResource resource, CallId id, Collection<TabletId> tablets) {
        return routing.execute(call, TabletId.CATALOG, id.step(0), new CatalogCommand.Retire(resource.id()))
                .thenCompose(retired -> retired instanceof Reply.Rejected
                        ? CompletableFuture.completedFuture(retired)
                        : dropIfRetired(call, resource, id, tablets));
    }

    /** The catalog's reply may have been that to an earlier attempt, which retired a former resource of this name. */
    private CompletableFuture<Reply> dropIfRetired(
            ApiCall call, LocatedResource resource, CallId id, Collection<TabletId> tablets) {
        return routing.query(call, TabletId.CATALOG, new CatalogQuery.Locate(resource.name()))
                .thenCompose(found -> found instanceof CatalogReply.Placed active
                                && active.resource().equals(resource.id())
                        ? CompletableFuture.<Reply>completedFuture(Reply.Done.DONE)
                        : drop(call, resource.id(), id, tablets))
                .exceptionally(thrown -> {
                    LOG.debug(
                            "cannot delete the rows of a resource now, will retry resource={}", resource.id(), thrown);
                    return Reply.Done.DONE;
                });
    }

    private CompletableFuture<Reply> drop(ApiCall call, ResourceId resource, CallId id, Collection<TabletId> tablets) {
        return Futures.each(
                        tablets,
                        tablet -> routing.execute(call, tablet, id.step(1), new TabletCommand.DropResource(resource)))
                .thenCompose(dropped ->
                        routing.execute(call, TabletId.CATALOG, id.step(2), new CatalogCommand.Forget(resource)));
    }
}
