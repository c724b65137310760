package io.sluice.node.edge.stream;

import io.sluice.api.v1.DiagnoseStreamRequest;
import io.sluice.api.v1.DiagnoseStreamResponse;
import io.sluice.api.v1.MergeShardsRequest;
import io.sluice.api.v1.MergeShardsResponse;
import io.sluice.api.v1.SplitShardRequest;
import io.sluice.api.v1.SplitShardResponse;
import io.sluice.api.v1.SpreadStreamRequest;
import io.sluice.api.v1.SpreadStreamResponse;
import io.sluice.api.v1.UpdateShardCountRequest;
import io.sluice.api.v1.UpdateShardCountResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.stream.ShardIds;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.Command;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.stream.put.RecordBatcher;
import io.sluice.node.edge.stream.shard.LocalShards;
import io.sluice.node.edge.stream.shard.StreamRouting;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.StreamSetting;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** Splits and merges shards, and tells where that helps. Each change is complete when its call returns. */
record ReshardOperations(StreamRouting routing, LocalShards local, LongSupplier clockMillis) {
    private static final int WINDOW_SECONDS_MAX = 86_400;

    CompletableFuture<SplitShardResponse> split(ApiCall call, SplitShardRequest request) {
        ResourceName name = routing.name(call, request.getStreamName(), request.getStreamArn());
        int shard = StreamErrors.shardIndex(name, request.getShardToSplit());
        String key = request.getNewStartingHashKey();
        if (!RecordBatcher.HASH_KEY.matcher(key).matches()) {
            throw StreamErrors.violation(
                    "newStartingHashKey", "satisfy regular expression pattern: " + RecordBatcher.HASH_KEY);
        }
        UnaryOperator<String> outside = bounds ->
                "NewStartingHashKey " + key + " used in SplitShard() on shard " + ShardIds.of(shard) + " in stream "
                        + StreamErrors.named(name) + " is not both greater than one plus the shard's StartingHashKey "
                        + bounds.replace(" ", " and less than the shard's EndingHashKey ") + ".";
        return reshard(
                        call,
                        name,
                        request.getRequestId(),
                        stream -> new StreamCommand.Split(stream, shard, key),
                        outside)
                .thenApply(done -> SplitShardResponse.getDefaultInstance());
    }

    CompletableFuture<MergeShardsResponse> merge(ApiCall call, MergeShardsRequest request) {
        ResourceName name = routing.name(call, request.getStreamName(), request.getStreamArn());
        int lower = StreamErrors.shardIndex(name, request.getShardToMerge());
        int upper = StreamErrors.shardIndex(name, request.getAdjacentShardToMerge());
        String apart = "Shards " + ShardIds.of(lower) + " and " + ShardIds.of(upper) + " in stream "
                + StreamErrors.named(name) + " are not an adjacent pair of shards eligible for merging";
        return reshard(
                        call,
                        name,
                        request.getRequestId(),
                        stream -> new StreamCommand.Merge(stream, lower, upper),
                        detail -> apart)
                .thenApply(done -> MergeShardsResponse.getDefaultInstance());
    }

    CompletableFuture<UpdateShardCountResponse> scale(ApiCall call, UpdateShardCountRequest request) {
        ResourceName name = routing.name(call, request.getStreamName(), request.getStreamArn());
        int target = request.getTargetShardCount();
        StreamErrors.oneOf("scalingType", request.getScalingType(), "UNIFORM_SCALING");
        if (target < 1) {
            throw StreamErrors.violation("targetShardCount", "have value greater than or equal to 1");
        }
        UnaryOperator<String> tooFar = open -> "UpdateShardCount cannot scale "
                + (target > Integer.parseInt(open) ? "up over double" : "down below half")
                + " your current open shard count. Current open shard count: " + open + " Target shard count: "
                + target;
        return reshard(call, name, request.getRequestId(), stream -> new StreamCommand.Scale(stream, target), tooFar)
                .thenApply(done -> UpdateShardCountResponse.newBuilder()
                        .setStreamName(name.name())
                        .setStreamArn(routing.arn(name))
                        .setCurrentShardCount(((StreamReply.Resharding) done).shardsBefore())
                        .setTargetShardCount(target)
                        .build());
    }

    CompletableFuture<SpreadStreamResponse> spread(ApiCall call, SpreadStreamRequest request) {
        int tablets = request.getDedicatedTablets();
        if (tablets < 0) {
            throw StreamErrors.violation("dedicatedTablets", "have value greater than or equal to 0");
        }
        return reshard(
                        call,
                        routing.name(call, request.getStreamName(), ""),
                        request.getRequestId(),
                        stream -> new StreamCommand.Spread(stream, tablets),
                        open -> "A stream with " + open + " open shards cannot use " + tablets + " tablets.")
                .thenApply(done -> SpreadStreamResponse.getDefaultInstance());
    }

    CompletableFuture<DiagnoseStreamResponse> diagnose(ApiCall call, DiagnoseStreamRequest request) {
        int seconds = request.getWindowSeconds();
        if (seconds < 1 || seconds > WINDOW_SECONDS_MAX) {
            throw StreamErrors.violation("windowSeconds", "have value between 1 and " + WINDOW_SECONDS_MAX);
        }
        return routing.locate(call, routing.name(call, request.getStreamName(), ""))
                .thenCompose(stream -> routing.maps().load(stream, call.deadlineNanos()))
                .thenCompose(map -> {
                    ShardSampler sampler =
                            new ShardSampler(local, map.stream().id(), map.definition(), clockMillis.getAsLong());
                    List<ShardLoad> loads = new ArrayList<>();
                    // One task for each shard, so that readers get their turns in between.
                    return Futures.inOrder(
                                    map.current().shards(),
                                    shard -> CompletableFuture.runAsync(
                                            () -> loads.add(sampler.measure(shard, seconds * 1_000L)), local.readers()))
                            .thenApply(done -> diagnosis(loads));
                });
    }

    private static DiagnoseStreamResponse diagnosis(List<ShardLoad> loads) {
        double total = loads.stream().mapToDouble(ShardLoad::utilization).sum();
        DiagnoseStreamResponse.Builder response = DiagnoseStreamResponse.newBuilder();
        for (ShardLoad load : loads) {
            boolean skewed = load.utilization() * (loads.size() - 1) > 2 * (total - load.utilization());
            response.addShardsBuilder()
                    .setShardId(ShardIds.of(load.shard().index()))
                    .setRecordsPerSecond(load.recordsPerSecond())
                    .setBytesPerSecond(load.bytesPerSecond())
                    .setHot(load.isHigh() || skewed)
                    .setHottestKey(load.hottestKey())
                    .setHottestKeyShare(load.hottestShare())
                    .setSplitHashKey(load.split().map(BigInteger::toString).orElse(""));
        }
        return response.build();
    }

    private CompletableFuture<Reply> reshard(
            ApiCall call,
            ResourceName name,
            String requestId,
            Function<ResourceId, Command> command,
            UnaryOperator<String> invalid) {
        CallId id = routing.id(call, requestId, ApiOperation.RESHARD, name);
        return routing.locate(call, name)
                .thenCompose(stream -> routing.describe(call, stream, false)
                        .thenCompose(found -> {
                            Command change = command.apply(stream.id());
                            if (found.definition().has(StreamSetting.ON_DEMAND)
                                    && !(change instanceof StreamCommand.Spread)) {
                                throw new ApiFailure(
                                        ErrorShape.VALIDATION,
                                        "Request is invalid. Stream " + StreamErrors.named(name)
                                                + " is in On-Demand mode.");
                            }
                            routing.requireLeaders();
                            return routing.execute(call, TabletId.CATALOG, id.only(), change);
                        })
                        .thenCompose(reply -> {
                            if (StreamErrors.isRejected(reply, RejectionCode.RESHARD_INVALID)) {
                                throw StreamErrors.invalid(invalid.apply(((Reply.Rejected) reply).detail()));
                            }
                            return routing.setUp(call, stream, reply);
                        }));
    }
}
