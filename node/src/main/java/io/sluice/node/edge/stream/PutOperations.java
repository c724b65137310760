package io.sluice.node.edge.stream;

import io.sluice.api.v1.PutRecordRequest;
import io.sluice.api.v1.PutRecordResponse;
import io.sluice.api.v1.PutRecordsRequest;
import io.sluice.api.v1.PutRecordsRequestEntry;
import io.sluice.api.v1.PutRecordsResponse;
import io.sluice.api.v1.PutRecordsResultEntry;
import io.sluice.node.cluster.Futures;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.call.ApiCall;
import io.sluice.node.edge.call.ApiOperation;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.resource.LocatedResource;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/**
 * PutRecord and PutRecords. No record is ever reported as failed, because a command without a reply may still be
 * applied. The whole call fails instead, and a retry with its request id stores only what is missing.
 */
final class PutOperations {
    private final StreamRouting routing;
    private final RecordBatcher batcher = new RecordBatcher();

    PutOperations(StreamRouting routing) {
        this.routing = routing;
    }

    CompletableFuture<PutRecordResponse> put(ApiCall call, PutRecordRequest request) {
        ResourceName name = routing.name(call, request.getStreamName(), request.getStreamArn());
        String after = request.getSequenceNumberForOrdering();
        if (!after.isEmpty()
                && !after.equals("0")
                && SequenceNumber.parse(after).isEmpty()) {
            throw StreamErrors.invalid("ExclusiveMinimumSequenceNumber " + after + " used in PutRecord on stream "
                    + StreamErrors.named(name) + " is invalid.");
        }
        List<PutRecordsRequestEntry> records = List.of(PutRecordsRequestEntry.newBuilder()
                .setData(request.getData())
                .setPartitionKey(request.getPartitionKey())
                .setExplicitHashKey(request.getExplicitHashKey())
                .build());
        CallId id = routing.id(request.getRequestId(), ApiOperation.PUT_RECORD, name);
        return routing.shards(call, name)
                .thenCompose(map -> {
                    var parts = batcher.split(map, records, index -> "");
                    StreamErrors.stopIfDryRun(request.getDryRun(), "PutRecord");
                    return new Append(call, map.stream(), id, records).run(parts);
                })
                .thenApply(results -> PutRecordResponse.newBuilder()
                        .setShardId(results.get(0).getShardId())
                        .setSequenceNumber(results.get(0).getSequenceNumber())
                        .build());
    }

    CompletableFuture<PutRecordsResponse> putAll(ApiCall call, PutRecordsRequest request) {
        ResourceName name = routing.name(call, request.getStreamName(), request.getStreamArn());
        List<PutRecordsRequestEntry> records = request.getRecordsList();
        CallId id = routing.id(request.getRequestId(), ApiOperation.PUT_RECORDS, name);
        return routing.shards(call, name)
                .thenCompose(map -> {
                    var parts = batcher.split(map, records, index -> "records." + (index + 1) + ".member.");
                    StreamErrors.stopIfDryRun(request.getDryRun(), "PutRecords");
                    return new Append(call, map.stream(), id, records).run(parts);
                })
                .thenApply(results ->
                        PutRecordsResponse.newBuilder().addAllRecords(results).build());
    }

    /** Sends the parts of one call, and collects the results in the order of its records. */
    private final class Append {
        private final ApiCall call;
        private final LocatedResource stream;
        private final CallId id;
        private final List<PutRecordsRequestEntry> records;
        private final PutRecordsResultEntry[] results;

        Append(ApiCall call, LocatedResource stream, CallId id, List<PutRecordsRequestEntry> records) {
            this.call = call;
            this.stream = stream;
            this.id = id;
            this.records = records;
            this.results = new PutRecordsResultEntry[records.size()];
        }

        CompletableFuture<List<PutRecordsResultEntry>> run(SortedMap<TabletId, List<RecordBatcher.Part>> parts) {
            return Futures.each(
                            parts.entrySet(),
                            tablet -> Futures.inOrder(tablet.getValue(), part -> send(tablet.getKey(), part)))
                    .thenApply(done -> List.of(results));
        }

        private CompletableFuture<Void> send(TabletId tablet, RecordBatcher.Part part) {
            return routing.execute(call, tablet, id.part(part.index), part.command(stream.id(), records))
                    .thenAccept(reply ->
                            collect(part, StreamErrors.expect(StreamReply.Appended.class, reply, stream.name())));
        }

        private void collect(RecordBatcher.Part part, StreamReply.Appended appended) {
            StreamErrors.require(
                    appended.numbers().size() == part.shards.size(), "Another call has used this request id.");
            Iterator<Long> firstNumbers = appended.numbers().iterator();
            part.shards.forEach((shard, indexes) -> {
                LongFunction<String> sequence = SequenceNumber.writer(stream.id(), shard);
                PutRecordsResultEntry.Builder result =
                        PutRecordsResultEntry.newBuilder().setShardId(ShardIds.of(shard));
                long number = firstNumbers.next();
                for (int index : indexes) {
                    results[index] =
                            result.setSequenceNumber(sequence.apply(number++)).build();
                }
            });
        }
    }
}
