package io.sluice.client;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.MethodDescriptor;
import io.sluice.api.v1.AddTagsToStreamRequest;
import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.DecreaseStreamRetentionPeriodRequest;
import io.sluice.api.v1.DeleteStreamRequest;
import io.sluice.api.v1.DescribeStreamSummaryRequest;
import io.sluice.api.v1.IncreaseStreamRetentionPeriodRequest;
import io.sluice.api.v1.ListShardsRequest;
import io.sluice.api.v1.ListShardsResponse;
import io.sluice.api.v1.ListStreamsRequest;
import io.sluice.api.v1.ListStreamsResponse;
import io.sluice.api.v1.ListTagsForStreamRequest;
import io.sluice.api.v1.PutRecordsRequest;
import io.sluice.api.v1.PutRecordsRequestEntry;
import io.sluice.api.v1.RemoveTagsFromStreamRequest;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.StreamTag;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Streams by name. Calls fail over to other nodes, take effect once, and throw {@link SluiceException}. Thread-safe.
 */
public final class StreamClient {
    private final PromptCalls calls;
    private final Executor callbacks;

    StreamClient(PromptCalls calls, Executor callbacks) {
        this.calls = calls;
        this.callbacks = callbacks;
    }

    /** Returns when the stream takes records; fails if it exists. */
    public void createStream(String name, int shards) {
        createStream(name, shards, Map.of());
    }

    public void createStream(String name, int shards, Map<String, String> tags) {
        var request = CreateStreamRequest.newBuilder()
                .setStreamName(name)
                .setShardCount(shards)
                .putAllTags(tags)
                .setRequestId(calls.requestId());
        call(StreamServiceGrpc.getCreateStreamMethod(), request.build());
    }

    public void deleteStream(String stream) {
        var request = DeleteStreamRequest.newBuilder().setStreamName(stream).setRequestId(calls.requestId());
        call(StreamServiceGrpc.getDeleteStreamMethod(), request.build());
    }

    /** The names of all streams. */
    public List<String> listStreams() {
        var request = ListStreamsRequest.newBuilder();
        return Pages.all(
                        token -> call(
                                StreamServiceGrpc.getListStreamsMethod(),
                                request.setNextToken(token).build()),
                        ListStreamsResponse::getNextToken)
                .flatMap(page -> page.getStreamNamesList().stream())
                .toList();
    }

    public StreamInfo describe(String stream) {
        var request = DescribeStreamSummaryRequest.newBuilder().setStreamName(stream);
        var found = call(StreamServiceGrpc.getDescribeStreamSummaryMethod(), request.build())
                .getStreamDescriptionSummary();
        return new StreamInfo(
                found.getStreamName(),
                found.getStreamArn(),
                found.getStreamStatus(),
                found.getOpenShardCount(),
                Duration.ofHours(found.getRetentionPeriodHours()),
                Instant.ofEpochMilli(found.getStreamCreationTimestamp()));
    }

    public List<ShardInfo> shards(String stream) {
        var request = ListShardsRequest.newBuilder().setStreamName(stream);
        return Pages.all(
                        token -> call(
                                StreamServiceGrpc.getListShardsMethod(),
                                request.setNextToken(token).build()),
                        ListShardsResponse::getNextToken)
                .flatMap(page -> page.getShardsList().stream())
                .map(shard -> new ShardInfo(
                        shard.getShardId(),
                        new BigInteger(shard.getHashKeyRange().getStartingHashKey()),
                        new BigInteger(shard.getHashKeyRange().getEndingHashKey())))
                .toList();
    }

    /** Whole hours from one day to 365 days. Records that a shorter period expires do not come back. */
    public void setRetention(String stream, Duration retention) {
        int hours = (int) retention.toHours();
        if (!retention.equals(Duration.ofHours(hours))) {
            throw new IllegalArgumentException("a retention period is 24 to 8760 whole hours, not " + retention);
        }
        if (retention.compareTo(describe(stream).retention()) >= 0) {
            var request = IncreaseStreamRetentionPeriodRequest.newBuilder()
                    .setStreamName(stream)
                    .setRetentionPeriodHours(hours)
                    .setRequestId(calls.requestId());
            call(StreamServiceGrpc.getIncreaseStreamRetentionPeriodMethod(), request.build());
        } else {
            var request = DecreaseStreamRetentionPeriodRequest.newBuilder()
                    .setStreamName(stream)
                    .setRetentionPeriodHours(hours)
                    .setRequestId(calls.requestId());
            call(StreamServiceGrpc.getDecreaseStreamRetentionPeriodMethod(), request.build());
        }
    }

    public void tag(String stream, Map<String, String> tags) {
        var request = AddTagsToStreamRequest.newBuilder()
                .setStreamName(stream)
                .putAllTags(tags)
                .setRequestId(calls.requestId());
        call(StreamServiceGrpc.getAddTagsToStreamMethod(), request.build());
    }

    public void untag(String stream, List<String> keys) {
        var request = RemoveTagsFromStreamRequest.newBuilder()
                .setStreamName(stream)
                .addAllTagKeys(keys)
                .setRequestId(calls.requestId());
        call(StreamServiceGrpc.getRemoveTagsFromStreamMethod(), request.build());
    }

    public Map<String, String> tags(String stream) {
        var request = ListTagsForStreamRequest.newBuilder().setStreamName(stream);
        return call(StreamServiceGrpc.getListTagsForStreamMethod(), request.build()).getTagsList().stream()
                .collect(Collectors.toUnmodifiableMap(StreamTag::getKey, StreamTag::getValue));
    }

    /** Returns when the record is on the disks of a majority. */
    public RecordId put(String stream, OutgoingRecord record) {
        return putAll(stream, List.of(record)).get(0);
    }

    /**
     * Puts 1 to 500 records of together 10 MiB, and returns their ids in the same order. Records of one shard keep
     * their order. If the call times out, some of them may be stored.
     */
    public List<RecordId> putAll(String stream, List<OutgoingRecord> records) {
        return putting(stream, records).await();
    }

    public CompletableFuture<List<RecordId>> putAllAsync(String stream, List<OutgoingRecord> records) {
        return putting(stream, records).future(callbacks);
    }

    public ShardReader read(String stream, String shardId, StartPosition position) {
        return new ShardReader(calls, stream, shardId, position);
    }

    private Pending<?, List<RecordId>> putting(String stream, List<OutgoingRecord> records) {
        var request = PutRecordsRequest.newBuilder().setStreamName(stream).setRequestId(calls.requestId());
        for (OutgoingRecord record : records) {
            request.addRecords(PutRecordsRequestEntry.newBuilder()
                    .setPartitionKey(record.partitionKey())
                    .setData(UnsafeByteOperations.unsafeWrap(record.data()))
                    .setExplicitHashKey(record.explicitHashKey()));
        }
        return calls.call(
                StreamServiceGrpc.getPutRecordsMethod(),
                request.build(),
                "",
                response -> response.getRecordsList().stream()
                        .map(result -> new RecordId(result.getShardId(), result.getSequenceNumber()))
                        .toList());
    }

    private <Q, R> R call(MethodDescriptor<Q, R> method, Q request) {
        return calls.await(method, request, "", Function.identity());
    }
}
