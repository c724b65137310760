package io.sluice.node.edge.stream;

import io.sluice.api.v1.DescribeStreamRequest;
import io.sluice.api.v1.DescribeStreamResponse;
import io.sluice.api.v1.DescribeStreamSummaryRequest;
import io.sluice.api.v1.DescribeStreamSummaryResponse;
import io.sluice.api.v1.EnhancedMetrics;
import io.sluice.api.v1.HashKeyRange;
import io.sluice.api.v1.ListShardsRequest;
import io.sluice.api.v1.ListShardsResponse;
import io.sluice.api.v1.ListStreamsRequest;
import io.sluice.api.v1.ListStreamsResponse;
import io.sluice.api.v1.SequenceNumberRange;
import io.sluice.api.v1.Shard;
import io.sluice.api.v1.ShardFilter;
import io.sluice.api.v1.StreamDescription;
import io.sluice.api.v1.StreamDescriptionSummary;
import io.sluice.api.v1.StreamModeDetails;
import io.sluice.node.cluster.Futures;
import io.sluice.node.command.Reply;
import io.sluice.node.command.ShardPlacement;
import io.sluice.node.command.StreamDefinition;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.call.ApiCall;
import io.sluice.node.edge.call.ApiFailure;
import io.sluice.node.edge.call.ErrorShape;
import io.sluice.node.edge.resource.LocatedResource;
import io.sluice.node.edge.resource.PageTokens;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Describes and lists streams and shards. */
final class StreamDirectory {
    private static final int PAGE_MAX = 100;
    private static final String INVALID_TOKEN = "Invalid NextToken.";

    private final StreamRouting routing;

    StreamDirectory(StreamRouting routing) {
        this.routing = routing;
    }

    CompletableFuture<DescribeStreamResponse> describe(ApiCall call, DescribeStreamRequest request) {
        ResourceName name = routing.name(call, request.getStreamName(), request.getStreamArn());
        int limit = StreamErrors.limit(request.hasLimit(), request.getLimit(), PAGE_MAX);
        int from = after(request.getExclusiveStartShardId());
        return routing.locate(call, name)
                .thenCompose(stream -> routing.describe(call, stream, true)
                        .thenApply(found -> description(stream, found, from, limit)))
                .thenApply(description -> DescribeStreamResponse.newBuilder()
                        .setStreamDescription(description)
                        .build());
    }

    private StreamDescription description(LocatedResource stream, StreamReply.Described found, int from, int limit) {
        StreamDefinition definition = found.definition();
        return StreamDescription.newBuilder()
                .setStreamName(definition.name())
                .setStreamArn(routing.arn(stream.name()))
                .setStreamStatus(status(definition))
                .setStreamModeDetails(mode(definition))
                .setRetentionPeriodHours(definition.retentionHours())
                .setStreamCreationTimestamp(definition.createdMillis())
                .addEnhancedMonitoring(EnhancedMetrics.getDefaultInstance())
                .setEncryptionType("NONE")
                .addAllShards(shards(stream, found, from, limit))
                .setHasMoreShards(from + limit < definition.shardCount())
                .build();
    }

    CompletableFuture<DescribeStreamSummaryResponse> summarize(ApiCall call, DescribeStreamSummaryRequest request) {
        ResourceName name = routing.name(call, request.getStreamName(), request.getStreamArn());
        return routing.definition(call, name)
                .thenApply(definition -> DescribeStreamSummaryResponse.newBuilder()
                        .setStreamDescriptionSummary(StreamDescriptionSummary.newBuilder()
                                .setStreamName(name.name())
                                .setStreamArn(routing.arn(name))
                                .setStreamStatus(status(definition))
                                .setStreamModeDetails(mode(definition))
                                .setRetentionPeriodHours(definition.retentionHours())
                                .setStreamCreationTimestamp(definition.createdMillis())
                                .addEnhancedMonitoring(EnhancedMetrics.getDefaultInstance())
                                .setEncryptionType("NONE")
                                .setOpenShardCount(definition.shardCount())
                                .setMaxRecordSizeInKiB(RecordBatcher.RECORD_KIB_MAX))
                        .build());
    }

    CompletableFuture<ListStreamsResponse> list(ApiCall call, ListStreamsRequest request) {
        int limit = StreamErrors.limit(request.hasLimit(), request.getLimit(), PAGE_MAX);
        String after = request.getNextToken().isEmpty()
                ? request.getExclusiveStartStreamName()
                : position(request.getNextToken());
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

    /** A page token holds the stream's ARN and the last listed shard. */
    CompletableFuture<ListShardsResponse> listShards(ApiCall call, ListShardsRequest request) {
        boolean named =
                !request.getStreamName().isEmpty() || !request.getStreamArn().isEmpty();
        if (request.getNextToken().isEmpty()) {
            StreamErrors.require(named, "Either NextToken or StreamName should be provided.");
            int from = Math.max(after(request.getExclusiveStartShardId()), firstSelected(request.getShardFilter()));
            return shardsFrom(call, routing.name(call, request.getStreamName(), request.getStreamArn()), from, request);
        }
        String[] token = position(request.getNextToken()).split(" ");
        StreamErrors.require(token.length == 2, INVALID_TOKEN);
        ResourceName name = routing.name(call, "", token[0]);
        StreamErrors.require(
                !named || name.equals(routing.name(call, request.getStreamName(), request.getStreamArn())),
                "NextToken does not match the provided StreamName.");
        return shardsFrom(call, name, after(token[1]), request);
    }

    private CompletableFuture<ListShardsResponse> shardsFrom(
            ApiCall call, ResourceName name, int from, ListShardsRequest request) {
        int limit = StreamErrors.limit(request.hasMaxResults(), request.getMaxResults(), Limits.SHARDS_MAX);
        long createdMillis = request.getStreamCreationTimestamp();
        return routing.locate(call, name)
                .thenCompose(stream -> routing.describe(call, stream, true).thenApply(found -> {
                    // Some SDKs send whole seconds.
                    if (request.hasStreamCreationTimestamp()
                            && createdMillis / 1000 != found.definition().createdMillis() / 1000) {
                        throw new ApiFailure(
                                ErrorShape.RESOURCE_NOT_FOUND,
                                "Stream " + StreamErrors.named(name) + " with creation time " + createdMillis
                                        + " not found.");
                    }
                    boolean more = from + limit < found.shards().size();
                    return ListShardsResponse.newBuilder()
                            .addAllShards(shards(stream, found, from, limit))
                            .setNextToken(more ? PageTokens.of(routing.arn(name) + " " + (from + limit - 1)) : "")
                            .build();
                }));
    }

    /** Every shard is open for the whole life of its stream, so filters by time select all. */
    private static int firstSelected(ShardFilter filter) {
        return switch (filter.getType()) {
            case "", "AT_TRIM_HORIZON", "FROM_TRIM_HORIZON", "AT_LATEST" -> 0;
            case "AT_TIMESTAMP", "FROM_TIMESTAMP" -> {
                StreamErrors.require(
                        filter.hasTimestamp(),
                        "Timestamp must be provided when the ShardFilter Type is AT_TIMESTAMP or FROM_TIMESTAMP.");
                yield 0;
            }
            case "AFTER_SHARD_ID" -> {
                StreamErrors.require(
                        !filter.getShardId().isEmpty(),
                        "ShardId must be provided when the ShardFilter Type is AFTER_SHARD_ID.");
                yield after(filter.getShardId());
            }
            default -> throw StreamErrors.violation("shardFilter.type", "be a type of shard filter");
        };
    }

    private static int after(String shardId) {
        return shardId.isEmpty()
                ? 0
                : ShardIds.parse(shardId).orElseThrow(() -> StreamErrors.invalid("Invalid shard id " + shardId)) + 1;
    }

    private static String position(String token) {
        return PageTokens.after(
                        token,
                        2 * StreamRouting.NAME_CHARS_MAX,
                        StreamErrors.invalid(INVALID_TOKEN).error())
                .orThrow();
    }

    private static List<Shard> shards(LocatedResource stream, StreamReply.Described found, int from, int limit) {
        return found.shards().stream()
                .skip(from)
                .limit(limit)
                .map(shard -> shard(stream.id(), shard))
                .toList();
    }

    private static Shard shard(ResourceId stream, ShardPlacement shard) {
        String start = SequenceNumber.writer(stream, shard.index()).apply(0);
        return Shard.newBuilder()
                .setShardId(ShardIds.of(shard.index()))
                .setHashKeyRange(HashKeyRange.newBuilder()
                        .setStartingHashKey(shard.firstHashKey())
                        .setEndingHashKey(shard.lastHashKey()))
                .setSequenceNumberRange(SequenceNumberRange.newBuilder().setStartingSequenceNumber(start))
                .build();
    }

    private static String status(StreamDefinition definition) {
        return definition.confirmed() ? "ACTIVE" : "UPDATING";
    }

    private static StreamModeDetails mode(StreamDefinition definition) {
        return StreamModeDetails.newBuilder()
                .setStreamMode(definition.onDemand() ? "ON_DEMAND" : "PROVISIONED")
                .build();
    }
}
