package io.sluice.node.edge.stream.put;

import io.sluice.api.v1.PutRecordRequest;
import io.sluice.api.v1.PutRecordResponse;
import io.sluice.api.v1.PutRecordsRequest;
import io.sluice.api.v1.PutRecordsRequestEntry;
import io.sluice.api.v1.PutRecordsResponse;
import io.sluice.api.v1.PutRecordsResultEntry;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.stream.shard.LocalShards;
import io.sluice.node.edge.stream.shard.ShardMap;
import io.sluice.node.edge.stream.shard.StreamMeters;
import io.sluice.node.edge.stream.shard.StreamRouting;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.queue.RateLimit;
import io.sluice.node.model.stream.StreamSetting;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * PutRecord and PutRecords. Only a rate limit fails single records. A command without a reply may still be applied, so
 * then the whole call fails, and a retry with its request id stores only what is missing.
 */
public record PutOperations(StreamRouting routing, LocalShards local, StreamMeters meters) {
    public CompletableFuture<PutRecordResponse> put(ApiCall call, PutRecordRequest request) {
        ResourceName name = routing.name(call, request.getStreamName(), request.getStreamArn());
        String after = request.getSequenceNumberForOrdering();
        if (!after.isEmpty()
                && !after.equals("0")
                && SequenceNumber.parse(after).isEmpty()
                && !SequenceNumber.isOfAws(after)) {
            throw StreamErrors.invalid("ExclusiveMinimumSequenceNumber " + after + " used in PutRecord on stream "
                    + StreamErrors.named(name) + " is invalid.");
        }
        PutRecordsRequest one = PutRecordsRequest.newBuilder()
                .addRecords(PutRecordsRequestEntry.newBuilder()
                        .setData(request.getData())
                        .setPartitionKey(request.getPartitionKey())
                        .setExplicitHashKey(request.getExplicitHashKey()))
                .setRequestId(request.getRequestId())
                .setDryRun(request.getDryRun())
                .build();
        return append(call, name, one, true).thenApply(response -> {
            PutRecordsResultEntry result = response.getRecords(0);
            if (response.getFailedRecordCount() > 0) {
                throw new ApiFailure(ErrorShape.THROUGHPUT_EXCEEDED, result.getErrorMessage());
            }
            return PutRecordResponse.newBuilder()
                    .setShardId(result.getShardId())
                    .setSequenceNumber(result.getSequenceNumber())
                    .setEncryptionType(response.getEncryptionType())
                    .build();
        });
    }

    public CompletableFuture<PutRecordsResponse> putAll(ApiCall call, PutRecordsRequest request) {
        return append(call, routing.name(call, request.getStreamName(), request.getStreamArn()), request, false);
    }

    /** Puts records into the stream of this name, whatever the request names. */
    public CompletableFuture<PutRecordsResponse> append(
            ApiCall call, ResourceName name, PutRecordsRequest request, boolean single) {
        CallId id = routing.id(
                call, request.getRequestId(), single ? ApiOperation.PUT_RECORD : ApiOperation.PUT_RECORDS, name);
        Function<ShardMap, CompletableFuture<PutRecordsResponse>> attempt = map -> {
            IncomingRecords incoming = IncomingRecords.of(request);
            RecordBatcher records = new RecordBatcher(
                    map.definition(), id, incoming, index -> single ? "" : "records." + (index + 1) + ".member.");
            StreamErrors.stopIfDryRun(request.getDryRun(), single ? "PutRecord" : "PutRecords");
            RateLimit limit = single ? RateLimit.WHOLE : RateLimit.PER_SHARD;
            return new Append(
                            routing,
                            local,
                            call,
                            id,
                            records,
                            map.definition().has(StreamSetting.RATE_LIMITS) ? limit : RateLimit.NONE)
                    .run(map)
                    .thenApply(results -> response(map, results, incoming.isPacked()));
        };
        return routing.shards(call, name).thenCompose(map -> {
            try {
                return attempt.apply(map);
            } catch (ApiFailure invalid) {
                // A setting that allows these records may just have been changed through another node.
                return routing.maps().load(map.stream(), call.deadlineNanos()).thenCompose(attempt);
            }
        });
    }

    private PutRecordsResponse response(ShardMap map, PutResults results, boolean packed) {
        int failed = results.throttled();
        meters.throttled().increment(failed);
        PutRecordsResponse.Builder response = PutRecordsResponse.newBuilder()
                .setFailedRecordCount(failed)
                .setEncryptionType(map.encryption())
                .setPrefersPacked(prefersPacked(map));
        return (packed ? response.addAllRuns(results.runs()) : response.addAllRecords(results.entries())).build();
    }

    /** Under a rate limit, one large batch would block its shard for seconds. */
    private static boolean prefersPacked(ShardMap map) {
        return !map.definition().has(StreamSetting.RATE_LIMITS);
    }
}
