package io.sluice.node.edge.stream;

import io.sluice.api.v1.DescribeLimitsResponse;
import io.sluice.api.v1.DescribeStreamRequest;
import io.sluice.api.v1.DescribeStreamResponse;
import io.sluice.api.v1.DescribeStreamSummaryRequest;
import io.sluice.api.v1.DescribeStreamSummaryResponse;
import io.sluice.api.v1.EnhancedMetrics;
import io.sluice.api.v1.ListStreamsRequest;
import io.sluice.api.v1.ListStreamsResponse;
import io.sluice.api.v1.Shard;
import io.sluice.api.v1.StreamDescription;
import io.sluice.api.v1.StreamDescriptionSummary;
import io.sluice.api.v1.StreamModeDetails;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.resource.PageTokens;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.resource.CatalogPages;
import io.sluice.node.edge.stream.put.RecordBatcher;
import io.sluice.node.edge.stream.shard.ShardMap;
import io.sluice.node.edge.stream.shard.ShardMaps;
import io.sluice.node.edge.stream.shard.StreamRouting;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.quota.Quota;
import io.sluice.node.model.quota.ResourceSize;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeOwner;
import io.sluice.node.model.stream.StreamDefinition;
import io.sluice.node.model.stream.StreamSetting;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Describes and lists streams. */
final class StreamDirectory {
    private static final int PAGE_MAX = 100;
    /** The greatest limit that the model of Kinesis can show. */
    private static final int NO_QUOTA = 1_000_000;

    private final StreamRouting routing;

    StreamDirectory(StreamRouting routing) {
        this.routing = routing;
    }

    CompletableFuture<DescribeStreamResponse> describe(ApiCall call, DescribeStreamRequest request) {
        ResourceName name = routing.name(call, request.getStreamName(), request.getStreamArn());
        int limit = StreamErrors.limit(request.hasLimit(), request.getLimit(), PAGE_MAX);
        int from = ShardListing.after(request.getExclusiveStartShardId());
        return routing.locate(call, name)
                .thenCompose(stream -> routing.maps()
                        .load(stream, call.deadlineNanos())
                        .thenCompose(map -> routing.maps()
                                .withArchived(
                                        map,
                                        new ShardMaps.ArchiveRange(
                                                from, map.horizonMillis(), Long.MAX_VALUE, limit + 1),
                                        call.deadlineNanos()))
                        .thenApply(map -> description(map, from, limit)))
                .thenApply(description -> DescribeStreamResponse.newBuilder()
                        .setStreamDescription(description)
                        .build());
    }

    private StreamDescription description(ShardMap map, int from, int limit) {
        StreamDefinition definition = map.definition();
        List<Shard> shards = map.retained()
                .filter(shard -> shard.index() >= from)
                .limit(limit + 1L)
                .map(map::describe)
                .toList();
        return StreamDescription.newBuilder()
                .setStreamName(definition.name())
                .setStreamArn(routing.arn(map.stream().name()))
                .setStreamStatus(status(definition))
                .setStreamModeDetails(mode(definition))
                .setRetentionPeriodHours(definition.retentionHours())
                .setStreamCreationTimestamp(definition.createdMillis())
                .addEnhancedMonitoring(metrics(definition))
                .setEncryptionType(encryption(definition))
                .setKeyId(definition.get(StreamSetting.KEY_ID))
                .addAllShards(shards.subList(0, Math.min(limit, shards.size())))
                .setHasMoreShards(shards.size() > limit)
                .build();
    }

    CompletableFuture<DescribeStreamSummaryResponse> summarize(ApiCall call, DescribeStreamSummaryRequest request) {
        ResourceName name = routing.streamOrDirectPuts(call, request.getStreamName(), request.getStreamArn());
        return routing.locate(call, name, "DescribeDeliveryStream")
                .thenCompose(stream -> routing.describe(call, stream, false)
                        .thenCombine(
                                routing.consumers(call, stream),
                                (found, consumers) ->
                                        summary(name, found.definition()).setConsumerCount(consumers.size()))
                        .thenCompose(summary -> withReaders(call, stream, summary))
                        .thenApply(summary ->
                                DescribeStreamSummaryResponse.newBuilder().setStreamDescriptionSummary(summary))
                        .thenCompose(response -> request.getWithStoredBytes()
                                ? storedBytes(call, stream).thenApply(response::setStoredBytes)
                                : CompletableFuture.completedFuture(response)))
                .thenApply(DescribeStreamSummaryResponse.Builder::build);
    }

    private CompletableFuture<Long> storedBytes(ApiCall call, LocatedResource stream) {
        return routing.describe(call, stream, false)
                .thenCompose(found -> Futures.map(
                        found.definition().revision().tablets(), tablet -> routing.size(call, tablet, stream.id())))
                .thenApply(
                        sizes -> sizes.stream().mapToLong(ResourceSize::bytes).sum());
    }

    /** Counts queues and channels by the consumer groups of their pipes. */
    private CompletableFuture<StreamDescriptionSummary.Builder> withReaders(
            ApiCall call, LocatedResource stream, StreamDescriptionSummary.Builder summary) {

        return routing.query(call, TabletId.CATALOG, new ConsumerQuery.ListGroups(stream.id()))
                .thenApply(reply -> ((ConsumerReply.Groups) reply).names())
                .thenApply(groups -> summary.setQueueCount(count(groups, ResourceKind.STREAM_QUEUE))
                        .setChannelCount(count(groups, ResourceKind.CHANNEL)));
    }

    private static int count(List<String> groups, ResourceKind kind) {
        return (int) groups.stream()
                .filter(group -> group.startsWith(Pipe.GROUP_PREFIX + PipeOwner.prefix(kind)))
                .count();
    }

    private StreamDescriptionSummary.Builder summary(ResourceName name, StreamDefinition definition) {
        return StreamDescriptionSummary.newBuilder()
                .setStreamName(name.name())
                .setStreamArn(routing.arn(name))
                .setStreamStatus(status(definition))
                .setStreamModeDetails(mode(definition))
                .setRetentionPeriodHours(definition.retentionHours())
                .setStreamCreationTimestamp(definition.createdMillis())
                .addEnhancedMonitoring(metrics(definition))
                .setEncryptionType(encryption(definition))
                .setKeyId(definition.get(StreamSetting.KEY_ID))
                .setOpenShardCount(definition.shardCount())
                .setMaxRecordSizeInKiB(RecordBatcher.recordKibMax(definition))
                .setRecordDistributionStrategy(definition.has(StreamSetting.AUTO_DISTRIBUTION) ? "AUTO" : "")
                .setLocalRetentionSeconds(definition.number(StreamSetting.LOCAL_RETENTION))
                .setRateLimits(definition.has(StreamSetting.RATE_LIMITS))
                .setPermanentIterators(definition.has(StreamSetting.PERMANENT_ITERATORS));
    }

    CompletableFuture<DescribeLimitsResponse> limits(ApiCall call) {
        return routing.permitAccount(call)
                .thenCompose(allowed -> new CatalogPages(query -> routing.query(call, TabletId.CATALOG, query))
                        .streamCounts(call.account()))
                .thenCompose(streams -> channelCount(call)
                        .thenCombine(
                                quota(call),
                                (channels, quota) -> DescribeLimitsResponse.newBuilder()
                                        .setChannelCount(channels)
                                        .setChannelCountLimit((int) Math.min(
                                                Limits.PIPES_MAX, quota.pipes().orElse(NO_QUOTA)))
                                        .setShardLimit((int) Math.min(
                                                NO_QUOTA, quota.shards().orElse(NO_QUOTA)))
                                        .setOpenShardCount(streams.openShards())
                                        .setOnDemandStreamCountLimit(NO_QUOTA)
                                        .setOnDemandStreamCount(streams.onDemand())
                                        .build()));
    }

    private CompletableFuture<Quota> quota(ApiCall call) {
        return routing.query(call, TabletId.CATALOG, new CatalogQuery.ListAccounts(call.account(), 1))
                .thenApply(CatalogReply.Accounts.class::cast)
                .thenApply(page -> page.find(call.account()).quota().orElse(page.defaultQuota()));
    }

    private CompletableFuture<Integer> channelCount(ApiCall call) {
        return routing.query(
                        call,
                        TabletId.CATALOG,
                        new ConsumerQuery.FindResources(ResourceKind.CHANNEL, call.account(), ""))
                .thenApply(reply -> ((ConsumerReply.Resources) reply).found().size());
    }

    CompletableFuture<ListStreamsResponse> list(ApiCall call, ListStreamsRequest request) {
        int limit = StreamErrors.limit(request.hasLimit(), request.getLimit(), PAGE_MAX);
        String after = request.getNextToken().isEmpty()
                ? request.getExclusiveStartStreamName()
                : StreamErrors.position(request.getNextToken());
        StreamErrors.require(after.length() <= StreamRouting.NAME_CHARS_MAX, "Invalid ExclusiveStartStreamName.");
        return routing.names(call, ResourceKind.STREAM, after, limit).thenCompose(page -> {
            ListStreamsResponse.Builder response = ListStreamsResponse.newBuilder()
                    .setHasMoreStreams(page.more())
                    .setNextToken(PageTokens.next(page));
            return Futures.inOrder(page.names(), name -> addSummary(call, name, response))
                    .thenApply(done -> response.build());
        });
    }

    /** Leaves out a stream that was deleted after it was listed. */
    private CompletableFuture<Void> addSummary(ApiCall call, ResourceName name, ListStreamsResponse.Builder response) {
        return routing.findListed(call, name)
                .thenCompose(found -> found.isEmpty()
                        ? CompletableFuture.<Reply>completedFuture(Reply.Done.DONE)
                        : routing.query(
                                call,
                                TabletId.CATALOG,
                                new StreamQuery.Describe(found.get().id(), false)))
                .thenAccept(reply -> {
                    if (reply instanceof StreamReply.Described found) {
                        response.addStreamNames(name.name())
                                .addStreamSummariesBuilder()
                                .setStreamName(name.name())
                                .setStreamArn(routing.arn(name))
                                .setStreamStatus(status(found.definition()))
                                .setStreamModeDetails(mode(found.definition()))
                                .setStreamCreationTimestamp(found.definition().createdMillis());
                    }
                });
    }

    private static String status(StreamDefinition definition) {
        return definition.revision().confirmed() ? "ACTIVE" : "UPDATING";
    }

    private static StreamModeDetails mode(StreamDefinition definition) {
        return StreamModeDetails.newBuilder()
                .setStreamMode(definition.has(StreamSetting.ON_DEMAND) ? "ON_DEMAND" : "PROVISIONED")
                .build();
    }

    private static String encryption(StreamDefinition definition) {
        return definition.has(StreamSetting.KEY_ID) ? "KMS" : "NONE";
    }

    private static EnhancedMetrics metrics(StreamDefinition definition) {
        return EnhancedMetrics.newBuilder()
                .addAllShardLevelMetrics(StreamSettings.metrics(definition.settings()))
                .build();
    }
}
