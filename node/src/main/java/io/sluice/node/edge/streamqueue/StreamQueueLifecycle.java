package io.sluice.node.edge.streamqueue;

import com.google.common.collect.Lists;
import io.sluice.api.v1.CreateStreamQueueRequest;
import io.sluice.api.v1.DeleteStreamQueueRequest;
import io.sluice.api.v1.DeleteStreamQueueResponse;
import io.sluice.api.v1.DescribeStreamQueueRequest;
import io.sluice.api.v1.ListStreamQueuesRequest;
import io.sluice.api.v1.ListStreamQueuesResponse;
import io.sluice.api.v1.StartingPosition;
import io.sluice.api.v1.StreamQueueAttributes;
import io.sluice.api.v1.StreamQueueDescription;
import io.sluice.api.v1.StreamQueueResponse;
import io.sluice.api.v1.StreamQueueSource;
import io.sluice.api.v1.StreamQueueSummary;
import io.sluice.api.v1.UpdateStreamQueueRequest;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.ResourceSettings;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.creator.Creators;
import io.sluice.node.edge.resource.Deletions;
import io.sluice.node.edge.stream.PipeCreation;
import io.sluice.node.edge.stream.StreamTags;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.edge.stream.shard.PipeResources;
import io.sluice.node.edge.stream.shard.ShardMap;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.OwnedPipe;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Creates, shows, changes and deletes queues on streams. The backing queues are created first and deleted first, so a
 * call that breaks off leaves no references that nobody can delete.
 */
record StreamQueueLifecycle(GroupServices services, PipeResources resources) {
    private static final ResourceKind KIND = ResourceKind.STREAM_QUEUE;
    private static final int VISIBILITY_SECONDS = 30;

    CompletableFuture<StreamQueueResponse> create(ApiCall call, CreateStreamQueueRequest request) {
        StreamErrors.require(request.getStreamConfigurationListCount() == 1, "A queue has exactly one stream.");
        StreamQueueSource source = request.getStreamConfigurationList(0);
        StartingPosition start = source.hasStartingPosition() ? source.getStartingPosition() : PipeCreation.LATEST;
        if (start.hasTimestamp() != start.getType().equals("AT_TIMESTAMP")) {
            throw StreamErrors.violation("timestamp", "be given exactly if the type is AT_TIMESTAMP");
        }
        DeadLetterLimit limit =
                DeadLetterLimit.givenIn(request.getQueueAttributes()).orElse(DeadLetterLimit.DEFAULT);
        SortedMap<String, String> tags = StreamTags.check(request.getTagsMap());
        ResourceName named = new ResourceName(KIND, call.account(), request.getQueueName());
        CallId callId = services.routing().id(call, request.getRequestId(), ApiOperation.CREATE_PIPE_RESOURCE, named);
        ResourceName id = PipeResources.newId(named, callId);
        return services.routing()
                .permit(call, id)
                .thenCompose(allowed -> resources.source(call, source.getStreamArn()))
                .thenCompose(stream -> services.routing().maps().load(stream, call.deadlineNanos()))
                .thenCompose(map -> create(
                        new PipeCreation(
                                services,
                                call,
                                callId,
                                id,
                                named.name(),
                                settings(request.getQueueAttributes(), start, map),
                                tags),
                        limit,
                        map.stream(),
                        start))
                .thenCompose(created -> resources.findPermitted(call, id))
                .thenCompose(found -> shown(call, found));
    }

    private CompletableFuture<Reply> create(
            PipeCreation creation, DeadLetterLimit limit, LocatedResource stream, StartingPosition start) {
        return createBacking(
                        creation,
                        BackingQueue.DEAD_LETTERS,
                        queue -> new QueueCommand.Configure(queue.id(), new TreeMap<>()))
                .thenCompose(deadLetters ->
                        createBacking(creation, BackingQueue.RECORDS, queue -> limit.command(queue, deadLetters)))
                .thenCompose(records -> creation.on(stream, start))
                .exceptionallyCompose(thrown ->
                        undoIfRefused(creation, thrown).thenCompose(done -> CompletableFuture.failedFuture(thrown)));
    }

    /** After any other failure the queue may exist. So it may after a refusal, if an earlier call had this id. */
    private CompletableFuture<Void> undoIfRefused(PipeCreation creation, Throwable thrown) {
        if (!(Failures.cause(thrown) instanceof ApiFailure failure)
                || !failure.error().senderFault()) {
            return CompletableFuture.allOf();
        }
        return resources
                .exists(creation.call(), creation.resource())
                .thenCompose(exists ->
                        exists ? CompletableFuture.allOf() : deleteBacking(creation.call(), creation.resource()));
    }

    /** Every step can be repeated. The pipe's sink then gives it the stream's retention. */
    private CompletableFuture<LocatedResource> createBacking(
            PipeCreation creation, BackingQueue backing, Function<LocatedResource, QueueCommand.Configure> settings) {
        ApiCall call = creation.call();
        ResourceName name = backing.nameFor(creation.resource());
        return resources
                .execute(call, name, RequestId.NONE, new CatalogCommand.Reserve(name, true))
                .thenCompose(placed -> {
                    LocatedResource queue = LocatedResource.of(name, (CatalogReply.Placed) placed);
                    QueueCommand.Configure wanted = settings.apply(queue);
                    var create = new QueueCommand.Create(
                            queue.id(),
                            backing.label(creation.name()),
                            wanted.attributes(),
                            new TreeMap<>(),
                            wanted.redrive());
                    return services.queues()
                            .execute(call, queue, RequestId.NONE, create)
                            .thenCompose(created -> resources.execute(
                                    call, name, RequestId.NONE, new CatalogCommand.Activate(queue.id())))
                            .thenApply(active -> queue);
                });
    }

    /** What is stored: the visibility timeout, and the position with the time from which records are delivered. */
    private Bytes settings(StreamQueueAttributes given, StartingPosition start, ShardMap map) {
        long oldestMillis = Math.max(map.horizonMillis(), map.definition().createdMillis());
        long startMillis = start.getType().equals("LATEST")
                ? services.parts().clockMillis().getAsLong()
                : Math.max(oldestMillis, start.getTimestamp());
        StreamQueueDescription.Builder settings = StreamQueueDescription.newBuilder();
        settings.addStreamConfigurationListBuilder()
                .setStartingPosition(start.toBuilder().setTimestamp(startMillis));
        settings.getQueueAttributesBuilder()
                .setVisibilityTimeoutSeconds(
                        given.hasVisibilityTimeoutSeconds() ? given.getVisibilityTimeoutSeconds() : VISIBILITY_SECONDS);
        return ResourceSettings.encode(settings.build());
    }

    static StreamQueueDescription stored(OwnedPipe found) {
        return ResourceSettings.decode(
                StreamQueueDescription.parser(), found.resource().current());
    }

    CompletableFuture<StreamQueueResponse> describe(ApiCall call, DescribeStreamQueueRequest request) {
        return find(call, request.getQueueArn()).thenCompose(found -> shown(call, found));
    }

    CompletableFuture<StreamQueueResponse> update(ApiCall call, UpdateStreamQueueRequest request) {
        Optional<DeadLetterLimit> limit = DeadLetterLimit.givenIn(request.getQueueAttributes());
        ResourceName id = resources.name(KIND, request.getQueueArn());
        return resources
                .find(call, id)
                .thenCompose(found -> setVisibility(call, found, request))
                .thenCompose(done -> Futures.each(
                        limit.stream().toList(), given -> setLimit(call, id, request.getRequestId(), given)))
                .thenCompose(done -> resources.findPermitted(call, id))
                .thenCompose(found -> shown(call, found));
    }

    private CompletableFuture<Reply> setVisibility(ApiCall call, OwnedPipe found, UpdateStreamQueueRequest request) {
        StreamQueueDescription.Builder settings = stored(found).toBuilder();
        settings.getQueueAttributesBuilder()
                .mergeFrom(request.getQueueAttributes())
                .clearDeadLetterConfiguration();
        return resources.updateAndTakeOver(
                call, found, request.getRequestId(), found.resource().current().version(), settings.build());
    }

    private CompletableFuture<Reply> setLimit(ApiCall call, ResourceName id, String requestId, DeadLetterLimit limit) {
        CallId callId = services.routing().id(call, requestId, ApiOperation.SET_QUEUE_ATTRIBUTES, id);
        return Futures.map(
                        List.of(BackingQueue.RECORDS, BackingQueue.DEAD_LETTERS),
                        backing -> backing.locate(services.queues(), call, id))
                .thenCompose(both -> services.queues()
                        .execute(call, both.get(0), callId.only(), limit.command(both.get(0), both.get(1))));
    }

    CompletableFuture<DeleteStreamQueueResponse> delete(ApiCall call, DeleteStreamQueueRequest request) {
        ResourceName id = resources.name(KIND, request.getQueueArn());
        return resources
                .delete(call, id, request.getRequestId(), () -> deleteBacking(call, id))
                .thenApply(done -> DeleteStreamQueueResponse.getDefaultInstance());
    }

    private CompletableFuture<Void> deleteBacking(ApiCall call, ResourceName id) {
        return Futures.map(
                        List.of(BackingQueue.values()),
                        backing -> services.queues().findListed(call, backing.nameFor(id)))
                .thenCompose(found -> Futures.each(
                        found.stream().flatMap(Optional::stream).toList(),
                        queue -> new Deletions(services.queues())
                                .delete(call, queue, services.parts().ids().fresh(ApiOperation.DELETE_QUEUE))));
    }

    CompletableFuture<ListStreamQueuesResponse> list(ApiCall call, ListStreamQueuesRequest request) {
        return resources
                .page(call, KIND, request.getStreamFilterList(), request.getMaxResults(), request.getNextToken())
                .thenApply(page -> ListStreamQueuesResponse.newBuilder()
                        .addAllQueueSummaries(Lists.transform(page.resources(), this::summary))
                        .setNextToken(page.nextToken())
                        .build());
    }

    private StreamQueueSummary summary(OwnedPipe found) {
        return StreamQueueSummary.newBuilder()
                .setQueueName(found.name())
                .setQueueArn(services.routing().arn(found.id()))
                .setQueueStatus("ACTIVE")
                .setQueueCreationTimestamp(found.resource().createdMillis())
                .addStreams(resources.streamOf(found))
                .build();
    }

    private CompletableFuture<StreamQueueResponse> shown(ApiCall call, OwnedPipe found) {
        StreamQueueDescription.Builder shown = stored(found).toBuilder()
                .setQueueName(found.name())
                .setQueueArn(services.routing().arn(found.id()))
                .setQueueStatus("ACTIVE")
                .setCreator(Creators.arn(found.pipe().creator()))
                .setLastError(found.pipe().lastError())
                .setQueueCreationTimestamp(found.resource().createdMillis());
        shown.getStreamConfigurationListBuilder(0)
                .setStreamArn(resources.streamOf(found).getStreamArn());
        return BackingQueue.RECORDS
                .locate(services.queues(), call, found.id())
                .thenCompose(queue ->
                        services.queues().query(call, queue.tablet(), new QueueQuery.DescribeQueue(queue.id())))
                .thenApply(reply -> StreamErrors.expect(QueueReply.QueueDescribed.class, reply, found.id()))
                .thenAccept(queue ->
                        shown.getQueueAttributesBuilder().setDeadLetterConfiguration(DeadLetterLimit.shown(queue)))
                .thenApply(done -> StreamQueueResponse.newBuilder()
                        .setQueueDescription(shown)
                        .build());
    }

    private CompletableFuture<OwnedPipe> find(ApiCall call, String arn) {
        return resources.find(call, resources.name(KIND, arn));
    }
}
