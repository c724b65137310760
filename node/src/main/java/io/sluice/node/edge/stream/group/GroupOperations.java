package io.sluice.node.edge.stream.group;

import io.sluice.api.v1.DeleteConsumerGroupRequest;
import io.sluice.api.v1.DeleteConsumerGroupResponse;
import io.sluice.api.v1.DescribeConsumerGroupRequest;
import io.sluice.api.v1.DescribeConsumerGroupResponse;
import io.sluice.api.v1.GroupShard;
import io.sluice.api.v1.ListConsumerGroupsRequest;
import io.sluice.api.v1.ListConsumerGroupsResponse;
import io.sluice.api.v1.ResetConsumerGroupRequest;
import io.sluice.api.v1.ResetConsumerGroupResponse;
import io.sluice.api.v1.ShardReset;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.ShardIds;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.stream.shard.PipeResources;
import io.sluice.node.edge.stream.shard.ShardMap;
import io.sluice.node.edge.stream.shard.ShardMaps;
import io.sluice.node.edge.stream.shard.StreamRouting;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.ConsumerGroup;
import io.sluice.node.model.stream.GroupMember;
import io.sluice.node.model.stream.LeaseState;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.ShardLease;
import io.sluice.node.model.stream.ShardPosition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Lists, shows, resets and deletes consumer groups. */
record GroupOperations(GroupServices services, PipeResources resources) {

    CompletableFuture<ListConsumerGroupsResponse> list(ApiCall call, ListConsumerGroupsRequest request) {
        return services.stream(call, request.getStreamName())
                .thenCompose(stream -> services.query(
                        call, stream, new ConsumerQuery.ListGroups(stream.id()), ConsumerReply.Groups.class))
                .thenApply(groups -> ListConsumerGroupsResponse.newBuilder()
                        .addAllGroupNames(groups.names())
                        .build());
    }

    CompletableFuture<DescribeConsumerGroupResponse> describe(ApiCall call, DescribeConsumerGroupRequest request) {
        BiFunction<ResourceId, String, String> failures =
                services.local().cipher().failures().reasons();
        return withGroup(
                call,
                request.getStreamName(),
                request.getGroupName(),
                (map, found) -> GroupServices.eachShard(
                                found.leases().stream()
                                        .filter(lease -> map.has(lease.shard()))
                                        .toList(),
                                lease -> lag(call, map, lease.shard(), lease.next())
                                        .thenApply(lag -> shown(map, found.group(), lease, lag, failures)))
                        .thenApply(shards -> DescribeConsumerGroupResponse.newBuilder()
                                .addAllMemberNames(found.group().members().stream()
                                        .map(GroupMember::name)
                                        .sorted()
                                        .toList())
                                .addAllShards(shards)
                                .build()));
    }

    CompletableFuture<ResetConsumerGroupResponse> reset(ApiCall call, ResetConsumerGroupRequest request) {
        checkName(request.getGroupName());
        CompletableFuture<?> permitted = request.getGroupName().startsWith(Pipe.GROUP_PREFIX)
                ? permitPipeReset(
                                call,
                                request.getStreamName(),
                                request.getGroupName().substring(Pipe.GROUP_PREFIX.length()))
                        .thenCompose(allowed -> requireRepeatable(call, request))
                : CompletableFuture.allOf();
        return permitted.thenCompose(done -> resetPermitted(call, request));
    }

    /** Until the upgrade is finalized, a pipe keeps its cursors, and its queue would ignore all earlier records. */
    private CompletableFuture<Void> requireRepeatable(ApiCall call, ResetConsumerGroupRequest request) {
        if (services.routing().format(TabletId.CATALOG) >= Format.CURSORS_AFTER_RESETS) {
            return CompletableFuture.allOf();
        }
        return resetPermitted(call, request.toBuilder().setDryRun(true).build())
                .thenAcceptBoth(
                        services.pipes(call),
                        (preview, pipes) -> StreamErrors.require(
                                preview.getShardsList().stream().allMatch(shard -> shard.getRepeatedRecords() == 0)
                                        || pipes.stream()
                                                .noneMatch(pipe -> pipe.fillsQueue()
                                                        && pipe.account().equals(call.account())
                                                        && pipe.sourceName().equals(request.getStreamName())
                                                        && pipe.group().equals(request.getGroupName())),
                                "A pipe to a queue can be reset backwards only after 'sluice cluster finalize'."));
    }

    /** A reset skips records or sends earlier ones, so it needs the permissions to change the pipe and to read. */
    private CompletableFuture<?> permitPipeReset(ApiCall call, String stream, String pipe) {
        CompletableFuture<?> mayChange =
                resources.permitChange(call, pipe).orElseGet(() -> source(call, "UpdatePipe", stream));
        return stream.startsWith(StreamRouting.DIRECT_PUTS)
                ? mayChange
                : mayChange.thenCompose(done -> source(call, "GetRecords", stream));
    }

    private CompletableFuture<ResetConsumerGroupResponse> resetPermitted(
            ApiCall call, ResetConsumerGroupRequest request) {
        return withGroup(call, request.getStreamName(), request.getGroupName(), (map, found) -> {
            if (request.getShardId().isEmpty()) {
                return services.withShardsAt(call, map, request.getPosition())
                        .thenCompose(whole -> resetShards(
                                call, request, whole, found, GroupServices.shardsUpTo(whole, request.getPosition())));
            }
            int shard = StreamErrors.shardIndex(map.stream().name(), request.getShardId());
            StreamErrors.require(
                    !map.hasArchive() || found.leases().stream().anyMatch(lease -> lease.shard() >= shard),
                    "The group has not reached " + ShardIds.of(shard) + " yet.");
            return services.routing()
                    .maps()
                    .having(map, shard, call.deadlineNanos())
                    .thenCompose(known -> resetShards(call, request, known, found, List.of(shard)));
        });
    }

    private CompletableFuture<ResetConsumerGroupResponse> resetShards(
            ApiCall call,
            ResetConsumerGroupRequest request,
            ShardMap map,
            ConsumerReply.Described found,
            List<Integer> shards) {
        LocatedResource stream = map.stream();
        return services.positions(call, map, shards, request.getPosition()).thenCompose(positions -> {
            ConsumerCommand reset = map.hasArchive() && request.getShardId().isEmpty()
                    ? new ConsumerCommand.Restart(stream.id(), request.getGroupName(), positions)
                    : new ConsumerCommand.Reset(stream.id(), request.getGroupName(), positions);
            return preview(call, map, found.leases(), positions)
                    .thenCompose(response -> request.getDryRun()
                            ? CompletableFuture.completedFuture(response)
                            : services.routing()
                                    .change(
                                            call,
                                            stream,
                                            request.getRequestId(),
                                            ApiOperation.RESET_CONSUMER_GROUP,
                                            reset)
                                    .thenApply(done -> response));
        });
    }

    /** Adds the archived shards that a group is reading. */
    private CompletableFuture<ShardMap> withLeased(ApiCall call, ShardMap map, List<ShardLease> leases) {
        int[] missing = leases.stream()
                .mapToInt(ShardLease::shard)
                .filter(shard -> !map.has(shard))
                .toArray();
        var range = new ShardMaps.ArchiveRange(
                IntStream.of(missing).min().orElse(0),
                0,
                Long.MAX_VALUE,
                missing.length == 0 ? 0 : Limits.SHARDS_KEPT_MAX);
        return services.routing().maps().withArchived(map, range, call.deadlineNanos());
    }

    CompletableFuture<DeleteConsumerGroupResponse> delete(ApiCall call, DeleteConsumerGroupRequest request) {
        String group = GroupServices.checked("groupName", request.getGroupName());
        return services.stream(call, request.getStreamName())
                .thenCompose(stream -> services.routing()
                        .change(
                                call,
                                stream,
                                request.getRequestId(),
                                ApiOperation.DELETE_CONSUMER_GROUP,
                                new ConsumerCommand.Delete(stream.id(), group)))
                .thenApply(done -> DeleteConsumerGroupResponse.getDefaultInstance());
    }

    private CompletableFuture<ResetConsumerGroupResponse> preview(
            ApiCall call, ShardMap map, List<ShardLease> leases, List<ShardPosition> positions) {
        Map<Integer, Long> checkpoints = leases.stream().collect(Collectors.toMap(ShardLease::shard, ShardLease::next));
        Set<Integer> beingRead = leases.stream()
                .filter(lease -> lease.state() == LeaseState.OWNED || lease.state() == LeaseState.REVOKING)
                .map(ShardLease::shard)
                .collect(Collectors.toSet());
        return GroupServices.eachShard(
                        positions,
                        to -> lag(call, map, to.shard(), checkpoints.getOrDefault(to.shard(), 0L))
                                .thenCombine(
                                        lag(call, map, to.shard(), to.next()),
                                        (before, after) ->
                                                counted(to.shard(), before, after, beingRead.contains(to.shard()))))
                .thenApply(shards -> ResetConsumerGroupResponse.newBuilder()
                        .addAllShards(shards)
                        .build());
    }

    /** Only its owner knows how far a shard has been read beyond the checkpoint, so that may be up to its end. */
    private static ShardReset counted(int shard, StreamReply.Lag before, StreamReply.Lag after, boolean beingRead) {
        long repeated = Math.max(0, before.first() - after.first());
        return ShardReset.newBuilder()
                .setShardId(ShardIds.of(shard))
                .setRepeatedRecords(repeated)
                .setRepeatedRecordsMax(beingRead ? Math.max(repeated, after.records()) : repeated)
                .setSkippedRecords(Math.max(0, after.first() - before.first()))
                .build();
    }

    private <R> CompletableFuture<R> withGroup(
            ApiCall call,
            String name,
            String group,
            BiFunction<ShardMap, ConsumerReply.Described, CompletableFuture<R>> work) {
        checkName(group);
        return source(call, call.action().operation(), name)
                .thenCompose(stream -> services.query(
                                call,
                                stream,
                                new ConsumerQuery.Describe(stream.id(), group),
                                ConsumerReply.Described.class)
                        .thenCompose(found -> services.routing()
                                .maps()
                                .load(stream, call.deadlineNanos())
                                .thenCompose(map -> withLeased(call, map, found.leases()))
                                .thenCompose(map -> work.apply(map, found))));
    }

    private static void checkName(String group) {
        GroupServices.checked("groupName", group.replaceFirst("^" + Pipe.GROUP_PREFIX + "([a-z]{1,8}:)?", ""));
    }

    /** Finds a stream, or as {@code firehose:NAME} the direct puts of a delivery stream. */
    private CompletableFuture<LocatedResource> source(ApiCall call, String operation, String name) {
        ResourceName source = services.routing().streamOrDirectPuts(call, name, "");
        return services.routing().locate(call.as(Action.of(source.kind(), operation)), source);
    }

    private CompletableFuture<StreamReply.Lag> lag(ApiCall call, ShardMap map, int shard, long next) {
        return services.routing()
                .query(
                        call,
                        map.tabletOf(shard),
                        new StreamQuery.Lag(map.stream().id(), shard, next))
                .thenApply(reply -> StreamErrors.expect(
                        StreamReply.Lag.class, reply, map.stream().name()));
    }

    private static GroupShard shown(
            ShardMap map,
            ConsumerGroup group,
            ShardLease lease,
            StreamReply.Lag lag,
            BiFunction<ResourceId, String, String> failures) {
        return GroupShard.newBuilder()
                .setFailure(failures.apply(
                        map.stream().id(), ShardPolls.readerName(group.name(), OwnedShard.leaseOf(lease))))
                .setShardId(ShardIds.of(lease.shard()))
                .setState(lease.state().name())
                .setOwner(group.member(lease.owner()).map(GroupMember::name).orElse(""))
                .setFencingNumber(lease.fencingNumber())
                .setCheckpoint(lease.next() <= 1 ? "" : map.sequenceNumber(lease.shard(), lease.next() - 1))
                .setLagRecords(lag.records())
                .setLagMillis(lag.ageMillis())
                .build();
    }
}
