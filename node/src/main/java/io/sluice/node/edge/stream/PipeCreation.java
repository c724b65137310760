package io.sluice.node.edge.stream;

import io.sluice.api.v1.StartingPosition;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.creator.Creators;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeOwner;
import io.sluice.node.model.stream.ShardPosition;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/**
 * Creates a delivery stream, a channel or a queue with its pipe, as steps 0 and 1 of a permitted call.
 *
 * @param resource as its ARN names it
 * @param name what its creator calls it
 */
public record PipeCreation(
        GroupServices services,
        ApiCall call,
        CallId id,
        ResourceName resource,
        String name,
        Bytes settings,
        SortedMap<String, String> tags) {
    public static final StartingPosition LATEST =
            StartingPosition.newBuilder().setType("LATEST").build();

    public CompletableFuture<Reply> on(LocatedResource stream, StartingPosition start) {
        return services.beginningOfPipe(call, stream, start)
                .thenCompose(positions -> create(
                        Pipe.of(resource, name, stream.id(), stream.name().name()), positions, 0));
    }

    /** If the call ends after the creation, the catalog's leader opens the shards. */
    public CompletableFuture<Reply> onOwnStream(int shards) {
        String streamName = PipeOwner.prefix(resource.kind()) + name;
        return services.routing()
                .reserve(call, resource, 0, id)
                .thenApply(reply ->
                        LocatedResource.of(resource, StreamErrors.expect(CatalogReply.Placed.class, reply, resource)))
                .thenCompose(stream -> create(Pipe.of(resource, name, stream.id(), streamName), List.of(), shards)
                        .thenCompose(created -> services.routing().setUp(call, stream, created)));
    }

    private CompletableFuture<Reply> create(Pipe pipe, List<ShardPosition> positions, int ownShards) {
        ResourceName named = new ResourceName(resource.kind(), resource.account(), name);
        return services.routing()
                .define(
                        call,
                        pipe.source(),
                        id.step(1),
                        new ConsumerCommand.CreateResource(
                                pipe.takenOverBy(
                                        Creators.of(call, services.routing().format(TabletId.CATALOG))),
                                positions,
                                settings,
                                tags,
                                ownShards))
                .thenApply(reply -> StreamErrors.expect(
                        Reply.class,
                        reply,
                        StreamErrors.isRejected(reply, RejectionCode.RESOURCE_MISSING)
                                ? pipe.sourceResource()
                                : named));
    }
}
