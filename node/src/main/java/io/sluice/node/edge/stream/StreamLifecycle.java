package io.sluice.node.edge.stream;

import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.CreateStreamResponse;
import io.sluice.api.v1.DecreaseStreamRetentionPeriodRequest;
import io.sluice.api.v1.DecreaseStreamRetentionPeriodResponse;
import io.sluice.api.v1.DeleteStreamRequest;
import io.sluice.api.v1.DeleteStreamResponse;
import io.sluice.api.v1.IncreaseStreamRetentionPeriodRequest;
import io.sluice.api.v1.IncreaseStreamRetentionPeriodResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.resource.DedicatedTag;
import io.sluice.node.edge.resource.Deletions;
import io.sluice.node.edge.stream.shard.PendingDeliveries;
import io.sluice.node.edge.stream.shard.StreamRouting;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** Creates and deletes streams and changes their retention. Each change is complete when its call returns. */
final class StreamLifecycle {

    private final StreamRouting routing;
    private final PendingDeliveries deliveries;

    StreamLifecycle(StreamRouting routing, PendingDeliveries deliveries) {
        this.routing = routing;
        this.deliveries = deliveries;
    }

    CompletableFuture<CreateStreamResponse> create(ApiCall call, CreateStreamRequest request) {
        ResourceName name = routing.name(call, request.getStreamName(), "");
        int shards = shardCount(request);
        SortedMap<String, String> settings = StreamSettings.initial(request);
        SortedMap<String, String> tags = StreamTags.check(request.getTagsMap());
        CallId id = routing.id(call, request.getRequestId(), ApiOperation.CREATE_STREAM, name);
        return routing.reserve(call, name, DedicatedTag.tablets(tags, shards, ErrorShape.INVALID_ARGUMENT), id)
                .thenCompose(reply -> {
                    CatalogReply.Placed placed = StreamErrors.expect(CatalogReply.Placed.class, reply, name);
                    if (placed.active()) {
                        throw StreamErrors.exists(name);
                    }
                    Command define = new StreamCommand.Define(placed.resource(), shards, settings, tags);
                    return routing.define(call, placed.resource(), id.step(1), define)
                            .thenCompose(defined -> routing.setUp(call, LocatedResource.of(name, placed), defined));
                })
                .thenApply(done -> CreateStreamResponse.getDefaultInstance());
    }

    static int shardCount(CreateStreamRequest request) {
        String mode = request.getStreamModeDetails().getStreamMode();
        if (!mode.matches("|ON_DEMAND|PROVISIONED")) {
            throw StreamErrors.violation("streamMode", "satisfy enum value set: [ON_DEMAND, PROVISIONED]");
        }
        if (!request.hasShardCount()) {
            StreamErrors.require(!mode.equals("PROVISIONED"), "ShardCount is required in Provisioned StreamMode");
            return ShardScaler.SHARDS_MIN;
        }
        StreamErrors.require(
                !mode.equals("ON_DEMAND"), "ShardCount cannot be set while creating stream in On-Demand StreamMode");
        if (request.getShardCount() < 1) {
            throw StreamErrors.violation("shardCount", "have value greater than or equal to 1");
        }
        if (request.getShardCount() > Limits.SHARDS_MAX) {
            throw new ApiFailure(
                    ErrorShape.LIMIT_EXCEEDED, "A stream can have at most " + Limits.SHARDS_MAX + " shards.");
        }
        return request.getShardCount();
    }

    CompletableFuture<DeleteStreamResponse> delete(ApiCall call, DeleteStreamRequest request) {
        ResourceName name = routing.name(call, request.getStreamName(), request.getStreamArn());
        CallId id = routing.id(call, request.getRequestId(), ApiOperation.DELETE_STREAM, name);
        Deletions deletions = new Deletions(routing);
        CompletableFuture<Reply> attempt = routing.locate(call, name)
                .thenCompose(stream -> routing.consumers(call, stream).thenCompose(consumers -> {
                    if (!consumers.isEmpty() && !request.getEnforceConsumerDeletion()) {
                        throw hasConsumers(name);
                    }
                    return deliveries
                            .finishStream(call, stream.id(), request.getEnforceConsumerDeletion())
                            .thenCompose(finished -> routing.maps().load(stream, call.deadlineNanos()));
                }))
                .thenCompose(map -> {
                    Set<TabletId> tablets = new TreeSet<>(List.of(TabletId.CATALOG));
                    tablets.addAll(map.definition().revision().tablets());
                    return deletions.delete(call, map.stream(), id, tablets);
                })
                .thenApply(reply -> StreamErrors.expect(Reply.class, reply, name));
        return deletions
                .succeedIfRetried(call, id, attempt)
                .thenApply(done -> DeleteStreamResponse.getDefaultInstance());
    }

    CompletableFuture<IncreaseStreamRetentionPeriodResponse> increaseRetention(
            ApiCall call, IncreaseStreamRetentionPeriodRequest request) {
        ResourceName name = routing.streamOrDirectPuts(call, request.getStreamName(), request.getStreamArn());
        CallId id = routing.id(call, request.getRequestId(), ApiOperation.INCREASE_RETENTION, name);
        return changeRetention(call, name, id, request.getRetentionPeriodHours(), true)
                .thenApply(done -> IncreaseStreamRetentionPeriodResponse.getDefaultInstance());
    }

    CompletableFuture<DecreaseStreamRetentionPeriodResponse> decreaseRetention(
            ApiCall call, DecreaseStreamRetentionPeriodRequest request) {
        ResourceName name = routing.streamOrDirectPuts(call, request.getStreamName(), request.getStreamArn());
        CallId id = routing.id(call, request.getRequestId(), ApiOperation.DECREASE_RETENTION, name);
        return changeRetention(call, name, id, request.getRetentionPeriodHours(), false)
                .thenApply(done -> DecreaseStreamRetentionPeriodResponse.getDefaultInstance());
    }

    private CompletableFuture<Reply> changeRetention(
            ApiCall call, ResourceName name, CallId id, int hours, boolean increase) {
        String requested = "Requested retention period (" + hours + " hours)";
        StreamErrors.require(
                hours >= Limits.RETENTION_HOURS_MIN,
                "Minimum allowed retention period is 24 hours. " + requested + " is too short.");
        StreamErrors.require(
                hours <= Limits.RETENTION_HOURS_MAX,
                "Maximum allowed retention period is 8760 hours. " + requested + " is too long.");
        CompletableFuture<LocatedResource> checked = routing.locate(call, name, "UpdateDestination")
                .thenCompose(stream -> increase
                        ? CompletableFuture.completedFuture(stream)
                        : deliveries.requireKept(call, stream.id(), hours).thenApply(kept -> stream));
        return checked.thenCompose(stream -> {
            Command change = new StreamCommand.ChangeRetention(stream.id(), hours, increase);
            return routing.execute(call, TabletId.CATALOG, id.only(), change).thenCompose(reply -> {
                if (reply instanceof Reply.Rejected rejected && rejected.code() == RejectionCode.ATTRIBUTE_INVALID) {
                    throw StreamErrors.invalid(requested + " for stream " + name.name() + " can not be "
                            + (increase ? "shorter" : "longer") + " than existing retention period ("
                            + rejected.detail() + " hours). Use " + (increase ? "Decrease" : "Increase")
                            + "RetentionPeriod API.");
                }
                return routing.setUp(call, stream, reply);
            });
        });
    }

    private static ApiFailure hasConsumers(ResourceName stream) {
        return new ApiFailure(
                ErrorShape.RESOURCE_IN_USE,
                "DeleteStream can’t delete " + stream.account() + ":" + stream.name()
                        + " because there are consumers associated with this data stream. To delete " + stream.name()
                        + " anyway, set the EnforceConsumerDeletion parameter to true to force the deletion of all"
                        + " the consumers that are associated with it.");
    }
}
