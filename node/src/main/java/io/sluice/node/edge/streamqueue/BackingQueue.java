package io.sluice.node.edge.streamqueue;

import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.edge.resource.ResourceRouting;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.PipeOwner;
import java.util.concurrent.CompletableFuture;

/** The two unlisted queues behind a queue on a stream. They are named by its id, which is never used again. */
public enum BackingQueue {
    RECORDS(""),
    DEAD_LETTERS(".dead");

    private final String suffix;

    BackingQueue(String suffix) {
        this.suffix = suffix;
    }

    ResourceName nameFor(ResourceName id) {
        return new ResourceName(id.kind(), id.account(), id.name() + suffix);
    }

    /** Its name in the metrics of queues. */
    String label(String queueName) {
        return PipeOwner.prefix(ResourceKind.STREAM_QUEUE) + queueName + suffix.replace('.', ':');
    }

    public CompletableFuture<LocatedResource> locate(ResourceRouting routing, ApiCall call, ResourceName id) {
        return routing.findListed(call, nameFor(id))
                .thenApply(found -> found.orElseThrow(() -> new ApiFailure(
                        ErrorShape.RESOURCE_NOT_FOUND,
                        "Queue " + StreamErrors.named(id)
                                + " is being deleted, or its tablet was abandoned. Delete it.")));
    }
}
