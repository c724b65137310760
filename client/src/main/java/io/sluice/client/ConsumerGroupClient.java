package io.sluice.client;

import io.grpc.MethodDescriptor;
import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.DeleteConsumerGroupRequest;
import io.sluice.api.v1.DescribeConsumerGroupRequest;
import io.sluice.api.v1.GroupShard;
import io.sluice.api.v1.ListConsumerGroupsRequest;
import io.sluice.api.v1.ResetConsumerGroupRequest;
import io.sluice.client.transport.Transport;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Consumer groups of streams. Thread-safe; calls fail over between nodes. */
public final class ConsumerGroupClient {
    private final PromptCalls calls;
    private final Transport transport;

    /**
     * What a reset does to a shard: how many records are read again, or never.
     *
     * @param repeatedRecordsMax includes those that a running member may have read beyond its checkpoint
     */
    public record Reset(String shardId, long repeatedRecords, long skippedRecords, long repeatedRecordsMax) {}

    ConsumerGroupClient(PromptCalls calls, Transport transport) {
        this.calls = calls;
        this.transport = transport;
    }

    /** Joins a group, which is created if need be. {@code processors} is called for each shard that is assigned. */
    public StreamConsumer consume(StreamConsumerOptions options, Function<ShardLease, RecordProcessor> processors) {
        return StreamConsumer.start(transport, options, processors);
    }

    public List<String> list(String stream) {
        return List.copyOf(call(
                        ConsumerGroupServiceGrpc.getListConsumerGroupsMethod(),
                        ListConsumerGroupsRequest.newBuilder()
                                .setStreamName(stream)
                                .build())
                .getGroupNamesList());
    }

    public ConsumerGroupInfo describe(String stream, String group) {
        var request =
                DescribeConsumerGroupRequest.newBuilder().setStreamName(stream).setGroupName(group);
        var found = call(ConsumerGroupServiceGrpc.getDescribeConsumerGroupMethod(), request.build());
        return new ConsumerGroupInfo(
                found.getMemberNamesList(),
                found.getShardsList().stream()
                        .map(shard -> new ConsumerGroupInfo.Shard(
                                shard.getShardId(),
                                shard.getState(),
                                shard.getOwner(),
                                shard.getFencingNumber(),
                                shard.getCheckpoint(),
                                shard.getLagRecords(),
                                Duration.ofMillis(shard.getLagMillis())))
                        .toList());
    }

    /** For each shard of the group that stands at an unreadable record, the reason. */
    public List<String> readFailures(String stream, String group) {
        var request =
                DescribeConsumerGroupRequest.newBuilder().setStreamName(stream).setGroupName(group);
        return call(ConsumerGroupServiceGrpc.getDescribeConsumerGroupMethod(), request.build()).getShardsList().stream()
                .map(GroupShard::getFailure)
                .filter(reason -> !reason.isEmpty())
                .toList();
    }

    /** Moves the checkpoint of one shard, or of all for an empty {@code shardId}. Members go on from there. */
    public List<Reset> reset(String stream, String group, String shardId, StartPosition position) {
        return send(resetting(stream, group, shardId, position));
    }

    /** Tells what {@link #reset} would do. */
    public List<Reset> previewReset(String stream, String group, String shardId, StartPosition position) {
        return send(resetting(stream, group, shardId, position).setDryRun(true));
    }

    /** Refused while the group has members. */
    public void delete(String stream, String group) {
        var request = DeleteConsumerGroupRequest.newBuilder()
                .setStreamName(stream)
                .setGroupName(group)
                .setRequestId(calls.requestId());
        call(ConsumerGroupServiceGrpc.getDeleteConsumerGroupMethod(), request.build());
    }

    private ResetConsumerGroupRequest.Builder resetting(
            String stream, String group, String shardId, StartPosition position) {
        return ResetConsumerGroupRequest.newBuilder()
                .setStreamName(stream)
                .setGroupName(group)
                .setShardId(shardId)
                .setPosition(position.starting())
                .setRequestId(calls.requestId());
    }

    private List<Reset> send(ResetConsumerGroupRequest.Builder request) {
        return call(ConsumerGroupServiceGrpc.getResetConsumerGroupMethod(), request.build()).getShardsList().stream()
                .map(shard -> new Reset(
                        shard.getShardId(),
                        shard.getRepeatedRecords(),
                        shard.getSkippedRecords(),
                        Math.max(shard.getRepeatedRecords(), shard.getRepeatedRecordsMax())))
                .toList();
    }

    private <Q, R> R call(MethodDescriptor<Q, R> method, Q request) {
        return calls.await(method, request, "", Function.identity());
    }
}
