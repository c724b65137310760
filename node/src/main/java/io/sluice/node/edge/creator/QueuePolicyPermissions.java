package io.sluice.node.edge.creator;

import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.leader.queue.QueuePermissions;
import io.sluice.node.model.Creator;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.browse.MoveEntry;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.api.Tablets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Answers the leaders of queues, which know a queue only by its id.
 *
 * @param tablets has this node's replica of the catalog
 */
public record QueuePolicyPermissions(WorkPermissions permissions, Tablets tablets) implements QueuePermissions {
    @Override
    public CompletableFuture<Boolean> maySend(TabletId tablet, ResourceId queue, Optional<Creator> creator) {
        return locate(tablet, queue)
                .thenCompose(found -> permissions.ofSend(creator, found))
                .thenApply(Optional::isEmpty);
    }

    @Override
    public CompletableFuture<Boolean> mayMove(TabletId tablet, ResourceId source, MoveEntry move) {
        return locate(tablet, source)
                .thenCompose(found -> permissions.ofMove(move, found))
                .thenApply(Optional::isEmpty);
    }

    private CompletableFuture<LocatedResource> locate(TabletId tablet, ResourceId queue) {
        return tablets.queryStale(TabletId.CATALOG, new CatalogQuery.GetName(queue), CatalogReply.Names.class)
                .flatMap(found -> found.names().stream().findFirst())
                .map(name -> CompletableFuture.completedFuture(new LocatedResource(name, queue, tablet)))
                .orElseGet(() ->
                        CompletableFuture.failedFuture(ProposeFailure.unknown("this node's catalog lacks " + queue)));
    }
}
