package io.sluice.client;

import io.grpc.MethodDescriptor;
import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.CreatePipeRequest;
import io.sluice.api.v1.DeleteConsumerGroupRequest;
import io.sluice.api.v1.DeletePipeRequest;
import io.sluice.api.v1.DescribeConsumerGroupRequest;
import io.sluice.api.v1.GroupShard;
import io.sluice.api.v1.ListConsumerGroupsRequest;
import io.sluice.api.v1.ListPipesRequest;
import io.sluice.api.v1.ResetConsumerGroupRequest;
import io.sluice.api.v1.StreamPipe;
import io.sluice.client.transport.Transport;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Consumer groups and pipes of streams. Thread-safe; calls fail over between nodes. */
public final class ConsumerGroupClient {
    private final PromptCalls calls;
    private final Transport transport;

    /**
     * What a reset does to a shard: how many records are read again, or never.
     *
     * @param repeatedRecordsMax includes those that a running member may have read beyond its checkpoint
     */
    public record Reset(String shardId, long repeatedRecords, long skippedRecords, long repeatedRecordsMax) {
        /** For a shard that no member is reading. */
        public Reset(String shardId, long repeatedRecords, long skippedRecords) {
            this(shardId, repeatedRecords, skippedRecords, repeatedRecords);
        }
    }

    /**
     * A pipe from a stream to a queue. Its progress is the group {@code pipe:NAME}.
     *
     * @param filterPolicy a filter policy of SNS for records that are JSON objects; empty passes all records
     */
    public record Pipe(String name, String queue, String filterPolicy) {}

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

    public void createPipe(String stream, Pipe pipe, StartPosition start) {
        var request = CreatePipeRequest.newBuilder()
                .setStreamName(stream)
                .setPipe(StreamPipe.newBuilder()
                        .setPipeName(pipe.name())
                        .setQueueName(PromptCalls.key(pipe.queue()))
                        .setFilterPolicy(pipe.filterPolicy()))
                .setStartingPosition(start.starting())
                .setRequestId(calls.requestId());
        call(ConsumerGroupServiceGrpc.getCreatePipeMethod(), request.build());
    }

    /** The pipes to queues. {@link PipeClient} also has those to handlers. */
    public List<Pipe> pipes(String stream) {
        var request = ListPipesRequest.newBuilder().setStreamName(stream);
        return call(ConsumerGroupServiceGrpc.getListPipesMethod(), request.build()).getPipesList().stream()
                .filter(pipe -> !pipe.hasHandler())
                .map(pipe -> new Pipe(pipe.getPipeName(), pipe.getQueueName(), pipe.getFilterPolicy()))
                .toList();
    }

    public void deletePipe(String stream, String name) {
        var request = DeletePipeRequest.newBuilder()
                .setStreamName(stream)
                .setPipeName(name)
                .setRequestId(calls.requestId());
        call(ConsumerGroupServiceGrpc.getDeletePipeMethod(), request.build());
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
