package io.sluice.node.edge.resource;

import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.message.MessageIds;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.cluster.routing.TabletSizes;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.call.RequestIdErrors;
import io.sluice.node.model.Downtimes;
import io.sluice.node.model.Format;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.quota.ResourceSize;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * Finds resources for callers who may use them, and sends commands to their tablets. Each kind adds its own addresses
 * and errors.
 */
public class ResourceRouting {
    private final Router router;
    private final MessageIds messageIds;
    private final ResourceAuthorizer authorizer;

    public ResourceRouting(Router router, ResourceAuthorizer authorizer) {
        this.router = router;
        this.messageIds = new MessageIds(router::idMasks);
        this.authorizer = authorizer;
    }

    public MessageIds messageIds() {
        return messageIds;
    }

    /** See {@link ResourceAuthorizer#refuseIfDenied}. */
    public CompletableFuture<Void> refuseIfDenied(ApiCall call, Action action, ResourceName name) {
        return findListed(call, name)
                .thenCompose(found -> Futures.each(
                        found.stream().toList(), resource -> authorizer.refuseIfDenied(call, action, resource)));
    }

    /** See {@link ResourceAuthorizer#authorizeDelivery}. */
    public CompletableFuture<Boolean> authorizeDelivery(ApiCall call, ResourceName topic, ResourceName target) {
        return authorizer.authorizeDelivery(call, topic, target, () -> findListed(call, target));
    }

    /** See {@link ResourceAuthorizer#authorizeOwner}. */
    protected <T> CompletableFuture<T> authorizeOwner(
            ApiCall call, ResourceName name, CompletableFuture<Optional<T>> ownPart) {
        return authorizer.authorizeOwner(call, name, ownPart);
    }

    /** Refuses callers whose own scope does not allow the call's action. The resource does not have to exist. */
    public CompletableFuture<Action> permit(ApiCall call, ResourceName name) {
        return authorizer.checkScope(call, name);
    }

    /** Finds a resource by name, if it exists, for callers who may perform this action on it. */
    public CompletableFuture<Optional<LocatedResource>> find(ApiCall call, Action action, ResourceName name) {
        return authorizer.authorize(call, action, name, () -> findListed(call, name));
    }

    /** Reserves a name as step 0 of a call, even if it was deleted just now. */
    public CompletableFuture<Reply> reserve(ApiCall call, ResourceName name, int dedicatedTablets, CallId id) {
        return permit(call, name)
                .thenCompose(
                        allowed -> reserve(call, new CatalogCommand.Reserve(name, true), dedicatedTablets, id.step(0)));
    }

    /** Reserves a name that the caller may create. A new tablet gets the cluster's format before its resource. */
    public CompletableFuture<Reply> reserve(
            ApiCall call, CatalogCommand.Reserve reserve, int dedicatedTablets, RequestId id) {
        if (dedicatedTablets == 0) {
            return execute(call, TabletId.CATALOG, id, reserve);
        }
        Command raise = new TabletCommand.RaiseFormat(format(TabletId.CATALOG), downtimes());
        return execute(
                        call,
                        TabletId.CATALOG,
                        id,
                        new CatalogCommand.ReserveDedicated(reserve.name(), reserve.early(), dedicatedTablets))
                .thenCompose(reply -> reply instanceof CatalogReply.Placed placed
                        ? execute(call, placed.tablet(), RequestId.NONE, raise).thenApply(raised -> reply)
                        : CompletableFuture.completedFuture(reply));
    }

    public Downtimes downtimes() {
        return router.downtimes();
    }

    /** A page of the caller's resources of a kind, if the caller may list them. */
    public CompletableFuture<CatalogReply.Names> names(ApiCall call, ResourceKind kind, String after, int countMax) {
        var list = new CatalogQuery.ListNames(kind, call.account(), "", after, countMax);
        return permit(call, new ResourceName(kind, call.account(), "*"))
                .thenCompose(allowed -> new CatalogPages(query -> query(call, TabletId.CATALOG, query)).names(list));
    }

    /** Finds a resource without checking access, for a listing that was permitted as a whole. */
    public CompletableFuture<Optional<LocatedResource>> findListed(ApiCall call, ResourceName name) {
        return call.await(router.locate(name, call.deadlineNanos())).thenApply(reply -> {
            if (reply instanceof Reply.Rejected rejected && rejected.code() == RejectionCode.RESOURCE_MISSING) {
                return Optional.empty();
            }
            return Optional.of(LocatedResource.of(name, (CatalogReply.Placed) reply));
        });
    }

    /** Sends a command to a resource's tablet. The reply may be a rejection. */
    public CompletableFuture<Reply> execute(ApiCall call, LocatedResource resource, RequestId id, Command command) {
        return execute(call, resource.tablet(), id, command);
    }

    /** Sends a command to a tablet. The reply may be a rejection. */
    public CompletableFuture<Reply> execute(ApiCall call, TabletId tablet, RequestId id, Command command) {
        return call.await(router.execute(tablet, id, command, call.deadlineNanos(), OptionalLong.empty()))
                .thenApply(RequestIdErrors::check);
    }

    /** The format version of a tablet's log, which limits the commands that can be sent to it. */
    public int format(TabletId tablet) {
        return router.format(tablet);
    }

    /** Whether a tablet exists and is served, as far as this node knows. */
    public boolean knows(TabletId tablet) {
        return format(tablet) >= Format.LOWEST_SERVED;
    }

    /** Sends a query to a tablet. The reply may be a rejection. */
    public CompletableFuture<Reply> query(ApiCall call, TabletId tablet, Query query) {
        return call.await(router.query(tablet, query, call.deadlineNanos()));
    }

    /** What a resource stores on a tablet. */
    public CompletableFuture<ResourceSize> size(ApiCall call, TabletId tablet, ResourceId resource) {
        return TabletSizes.of(resource, query -> query(call, tablet, query));
    }
}
