package io.sluice.node.edge.queue;

import io.sluice.api.v1.QueuePlacement;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.edge.resource.DedicatedTag;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Tells where a queue is. Asks the catalog's leader, because this node may not know of a relocation yet. */
record QueuePlacements(QueueRouting routing) {
    private static final long DESCRIBE_MILLIS = 2_000;

    /** Empty if the catalog does not answer in time, so that a queue can be described without it. */
    CompletableFuture<Optional<QueuePlacement>> describe(ApiCall call, ResourceName queue) {
        return read(call, queue)
                .thenApply(Optional::of)
                .exceptionally(thrown -> Optional.empty())
                .completeOnTimeout(Optional.empty(), DESCRIBE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Refuses tags that ask for a dedicated tablet in vain. A queue whose stored tags ask for one is never refused: a
     * program may repeat its creation at each start, also after an operator has relocated the queue to a shared tablet.
     */
    CompletableFuture<Void> refuseLateWish(ApiCall call, LocatedResource queue, Map<String, String> tags) {
        if (!DedicatedTag.isAsking(tags)) {
            return CompletableFuture.allOf();
        }
        return routing.query(call, queue.tablet(), new QueueQuery.ListTags(queue.id()))
                .thenApply(reply -> QueueRouting.expect(Reply.Tags.class, reply, queue.name()))
                .thenCompose(stored -> DedicatedTag.isAsking(stored.tags())
                        ? CompletableFuture.allOf()
                        : requireDedicated(call, queue.name()));
    }

    private CompletableFuture<Void> requireDedicated(ApiCall call, ResourceName queue) {
        return read(call, queue).thenAccept(placement -> {
            if (!placement.getDedicated()) {
                throw new ApiFailure(QueueErrors.invalid("The queue " + queue.name()
                        + " exists on a shared tablet. To give it a tablet of its own, run: sluice queue relocate "
                        + queue.name() + " --dedicated"));
            }
        });
    }

    private CompletableFuture<QueuePlacement> read(ApiCall call, ResourceName queue) {
        return routing.query(call, TabletId.CATALOG, new CatalogQuery.Locate(queue))
                .thenApply(reply -> QueueRouting.expect(CatalogReply.Placed.class, reply, queue))
                .thenCompose(placed -> routing.query(call, TabletId.CATALOG, new CatalogQuery.DescribeCluster())
                        .thenApply(reply -> QueueRouting.expect(CatalogReply.Cluster.class, reply, queue))
                        .thenApply(cluster -> QueuePlacement.newBuilder()
                                .setTabletId(placed.tablet().value())
                                .setDedicated(!cluster.placement().isShared(placed.tablet()))
                                .build()));
    }
}
