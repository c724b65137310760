package io.sluice.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.MethodDescriptor;
import io.sluice.api.v1.AddTagsToStreamRequest;
import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.DecreaseStreamRetentionPeriodRequest;
import io.sluice.api.v1.DeleteResourcePolicyRequest;
import io.sluice.api.v1.DeleteStreamRequest;
import io.sluice.api.v1.DescribeStreamSummaryRequest;
import io.sluice.api.v1.DiagnoseStreamRequest;
import io.sluice.api.v1.GetResourcePolicyRequest;
import io.sluice.api.v1.IncreaseStreamRetentionPeriodRequest;
import io.sluice.api.v1.ListShardsRequest;
import io.sluice.api.v1.ListShardsResponse;
import io.sluice.api.v1.ListStreamsRequest;
import io.sluice.api.v1.ListStreamsResponse;
import io.sluice.api.v1.ListTagsForStreamRequest;
import io.sluice.api.v1.MergeShardsRequest;
import io.sluice.api.v1.PackedRecord;
import io.sluice.api.v1.PutRecordsRequest;
import io.sluice.api.v1.PutRecordsRequestEntry;
import io.sluice.api.v1.PutRecordsResultEntry;
import io.sluice.api.v1.PutResourcePolicyRequest;
import io.sluice.api.v1.RemoveTagsFromStreamRequest;
import io.sluice.api.v1.SplitShardRequest;
import io.sluice.api.v1.SpreadStreamRequest;
import io.sluice.api.v1.StreamModeDetails;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.api.v1.StreamTag;
import io.sluice.api.v1.UpdateMaxRecordSizeRequest;
import io.sluice.api.v1.UpdateShardCountRequest;
import io.sluice.api.v1.UpdateStreamModeRequest;
import io.sluice.api.v1.UpdateStreamOptionsRequest;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Streams by name. Calls fail over to other nodes, take effect once, and throw {@link SluiceException}. Thread-safe.
 */
public final class StreamClient {
    private static final int BUFFER_BYTES = 8 << 20;
    /** The longest that a producer lets a shard wait for the call of another. */
    private static final long HOLD_MILLIS_MAX = 50;

    private static final Duration DIAGNOSIS_MAX = Duration.ofSeconds(30);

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

    /** Fails if the stream has registered consumers, or records that a delivery stream cannot write now. */
    public void deleteStream(String stream) {
        deleteStream(stream, false);
    }

    /** @param force true to delete it in those cases too */
    public void deleteStream(String stream, boolean force) {
        var request = DeleteStreamRequest.newBuilder()
                .setStreamName(stream)
                .setEnforceConsumerDeletion(force)
                .setRequestId(calls.requestId());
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
                Instant.ofEpochMilli(found.getStreamCreationTimestamp()),
                found.getStreamModeDetails().getStreamMode().equals("ON_DEMAND"),
                found.getMaxRecordSizeInKiB(),
                found.getRateLimits(),
                found.getPermanentIterators(),
                Duration.ofSeconds(found.getLocalRetentionSeconds()));
    }

    /** The bytes of its records on one replica, without the tier; empty if the node is too old to tell. */
    public OptionalLong storedBytes(String stream) {
        var request =
                DescribeStreamSummaryRequest.newBuilder().setStreamName(stream).setWithStoredBytes(true);
        var found = call(StreamServiceGrpc.getDescribeStreamSummaryMethod(), request.build());
        return found.hasStoredBytes() ? OptionalLong.of(found.getStoredBytes()) : OptionalLong.empty();
    }

    /** The open shards, and the closed ones whose records have not expired. */
    public List<ShardInfo> shards(String stream) {
        var request = ListShardsRequest.newBuilder().setStreamName(stream);
        return Pages.all(
                        token -> call(
                                StreamServiceGrpc.getListShardsMethod(),
                                request.setNextToken(token).build()),
                        ListShardsResponse::getNextToken)
                .flatMap(page -> page.getShardsList().stream())
                .map(ShardInfo::of)
                .toList();
    }

    /**
     * Whole hours from one day to 365 days, or {@link StreamInfo#UNLIMITED}. Records that a shorter period expires do
     * not come back.
     */
    public void setRetention(String stream, Duration retention) {
        int hours = (int) retention.toHours();
        if (!retention.equals(Duration.ofHours(hours))) {
            throw new IllegalArgumentException("a retention period is 24 to 8760 whole hours, not " + retention);
        }
        if (retention.equals(StreamInfo.UNLIMITED)) {
            update(stream, UpdateStreamOptionsRequest.newBuilder().setUnlimitedRetention(true));
        } else if (retention.compareTo(describe(stream).retention()) >= 0) {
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

    /** Replaces a shard with two, the second of which begins at a hash key. */
    public void split(String stream, String shardId, BigInteger hashKey) {
        var request = SplitShardRequest.newBuilder()
                .setStreamName(stream)
                .setShardToSplit(shardId)
                .setNewStartingHashKey(hashKey.toString())
                .setRequestId(calls.requestId());
        call(StreamServiceGrpc.getSplitShardMethod(), request.build());
    }

    /** Replaces two adjacent shards with one. */
    public void merge(String stream, String lowerShardId, String upperShardId) {
        var request = MergeShardsRequest.newBuilder()
                .setStreamName(stream)
                .setShardToMerge(lowerShardId)
                .setAdjacentShardToMerge(upperShardId)
                .setRequestId(calls.requestId());
        call(StreamServiceGrpc.getMergeShardsMethod(), request.build());
    }

    /** Gives the stream shards of equal width, from half to twice as many as it has. */
    public void reshard(String stream, int shards) {
        var request = UpdateShardCountRequest.newBuilder()
                .setStreamName(stream)
                .setTargetShardCount(shards)
                .setScalingType("UNIFORM_SCALING")
                .setRequestId(calls.requestId());
        call(StreamServiceGrpc.getUpdateShardCountMethod(), request.build());
    }

    /** Spreads the shards evenly over tablets by resharding. The stream first gets at least so many of its own. */
    public void spread(String stream, int dedicatedTablets) {
        var request = SpreadStreamRequest.newBuilder()
                .setStreamName(stream)
                .setDedicatedTablets(dedicatedTablets)
                .setRequestId(calls.requestId());
        call(StreamServiceGrpc.getSpreadStreamMethod(), request.build());
    }

    /** Whether shards split and merge by themselves. */
    public void setOnDemand(String stream, boolean onDemand) {
        var request = UpdateStreamModeRequest.newBuilder()
                .setStreamArn(describe(stream).arn())
                .setStreamModeDetails(
                        StreamModeDetails.newBuilder().setStreamMode(onDemand ? "ON_DEMAND" : "PROVISIONED"))
                .setRequestId(calls.requestId());
        call(StreamServiceGrpc.getUpdateStreamModeMethod(), request.build());
    }

    /** From 1,024 to 10,240. */
    public void setRecordKibMax(String stream, int kib) {
        var request = UpdateMaxRecordSizeRequest.newBuilder()
                .setStreamArn(describe(stream).arn())
                .setMaxRecordSizeInKiB(kib)
                .setRequestId(calls.requestId());
        call(StreamServiceGrpc.getUpdateMaxRecordSizeMethod(), request.build());
    }

    /** Whether shards have the write and read limits of Kinesis. */
    public void setRateLimits(String stream, boolean on) {
        update(stream, UpdateStreamOptionsRequest.newBuilder().setRateLimits(on));
    }

    /** Records move to the cluster's tier after this time. Zero keeps new ones on the nodes. */
    public void setLocalRetention(String stream, Duration retention) {
        if (retention.toNanosPart() != 0) {
            throw new IllegalArgumentException("the local retention is in whole seconds");
        }
        update(stream, UpdateStreamOptionsRequest.newBuilder().setLocalRetentionSeconds(retention.toSeconds()));
    }

    /** Whether iterators stay valid after five minutes. */
    public void setPermanentIterators(String stream, boolean on) {
        update(stream, UpdateStreamOptionsRequest.newBuilder().setPermanentIterators(on));
    }

    /** The load of each open shard during the last second to day. */
    public List<ShardReport> diagnose(String stream, Duration window) {
        var request = DiagnoseStreamRequest.newBuilder().setStreamName(stream).setWindowSeconds((int)
                Math.min(Integer.MAX_VALUE, window.toSeconds()));
        return calls
                .work(StreamServiceGrpc.getDiagnoseStreamMethod(), request.build(), DIAGNOSIS_MAX)
                .getShardsList()
                .stream()
                .map(shard -> new ShardReport(
                        shard.getShardId(),
                        shard.getRecordsPerSecond(),
                        shard.getBytesPerSecond(),
                        shard.getHot(),
                        shard.getHottestKey(),
                        shard.getHottestKeyShare(),
                        Optional.of(shard.getSplitHashKey())
                                .filter(key -> !key.isEmpty())
                                .map(BigInteger::new)))
                .toList();
    }

    /** Its resource policy in JSON; empty if it has none. */
    public String policy(String stream) {
        var request = GetResourcePolicyRequest.newBuilder()
                .setResourceArn(describe(stream).arn());
        String policy = call(StreamServiceGrpc.getGetResourcePolicyMethod(), request.build())
                .getPolicy();
        return policy.equals("{}") ? "" : policy;
    }

    public void setPolicy(String stream, String policy) {
        var request = PutResourcePolicyRequest.newBuilder()
                .setResourceArn(describe(stream).arn())
                .setPolicy(policy)
                .setRequestId(calls.requestId());
        call(StreamServiceGrpc.getPutResourcePolicyMethod(), request.build());
    }

    public void deletePolicy(String stream) {
        var request = DeleteResourcePolicyRequest.newBuilder()
                .setResourceArn(describe(stream).arn())
                .setRequestId(calls.requestId());
        call(StreamServiceGrpc.getDeleteResourcePolicyMethod(), request.build());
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
     * their order. If the call times out or meets a rate limit, some of them may be stored.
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

    /** Reads all shards from the oldest record, the latest, or a time. */
    public StreamReader read(String stream, StartPosition position) {
        return new StreamReader(calls, stream, shards(stream), position);
    }

    /** A producer with a buffer of 8 MiB. */
    public StreamProducer producer(String stream) {
        return producer(stream, BUFFER_BYTES);
    }

    public StreamProducer producer(String stream, int bufferBytes) {
        return new StreamProducer(
                shards(stream),
                bufferBytes,
                HOLD_MILLIS_MAX,
                shardId -> calls.leaderOf(stream + " " + shardId),
                calls.unfinishedSends(),
                (shardId, records, packed) -> calls.call(
                                StreamServiceGrpc.getPutRecordsMethod(),
                                request(stream, records, packed),
                                stream + " " + shardId,
                                Function.identity())
                        .future(callbacks));
    }

    private void update(String stream, UpdateStreamOptionsRequest.Builder request) {
        call(
                StreamServiceGrpc.getUpdateStreamOptionsMethod(),
                request.setStreamName(stream).setRequestId(calls.requestId()).build());
    }

    private Pending<?, List<RecordId>> putting(String stream, List<OutgoingRecord> records) {
        return calls.call(
                StreamServiceGrpc.getPutRecordsMethod(),
                request(stream, records),
                "",
                response -> response.getRecordsList().stream()
                        .map(StreamClient::stored)
                        .toList());
    }

    private static RecordId stored(PutRecordsResultEntry result) {
        if (!result.getErrorCode().isEmpty()) {
            throw new SluiceException.Rejected(result.getErrorCode(), result.getErrorMessage());
        }
        return new RecordId(result.getShardId(), result.getSequenceNumber());
    }

    private PutRecordsRequest request(String stream, ByteString records, boolean packed) {
        var request = PutRecordsRequest.newBuilder().setStreamName(stream).setRequestId(calls.requestId());
        if (packed) {
            return request.setPackedRecords(records).build();
        }
        for (PackedRecord record : RecordBatches.parse(records)) {
            request.addRecords(PutRecordsRequestEntry.newBuilder()
                    .setPartitionKey(record.getPartitionKey())
                    .setData(record.getData())
                    .setExplicitHashKey(record.getExplicitHashKey()));
        }
        return request.build();
    }

    private PutRecordsRequest request(String stream, List<OutgoingRecord> records) {
        var request = PutRecordsRequest.newBuilder().setStreamName(stream).setRequestId(calls.requestId());
        for (OutgoingRecord record : records) {
            request.addRecords(PutRecordsRequestEntry.newBuilder()
                    .setPartitionKey(record.partitionKey())
                    .setData(UnsafeByteOperations.unsafeWrap(record.data()))
                    .setExplicitHashKey(record.explicitHashKey()));
        }
        return request.build();
    }

    private <Q, R> R call(MethodDescriptor<Q, R> method, Q request) {
        return calls.await(method, request, "", Function.identity());
    }
}
