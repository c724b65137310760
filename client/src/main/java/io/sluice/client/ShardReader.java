package io.sluice.client;

import io.sluice.api.v1.GetRecordsRequest;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.GetShardIteratorResponse;
import io.sluice.api.v1.StreamServiceGrpc;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/** Reads one shard in order. A failed poll does not move the position. Not thread-safe. */
public final class ShardReader {
    private final PromptCalls calls;
    private final String stream;
    private final String shardId;
    private final String leaderKey;
    private StartPosition position;
    private String iterator;

    ShardReader(PromptCalls calls, String stream, String shardId, StartPosition position) {
        this.calls = calls;
        this.stream = stream;
        this.shardId = shardId;
        this.leaderKey = stream + " " + shardId;
        this.position = position;
        this.iterator = seek();
    }

    /**
     * The next records, at most 10,000; empty at the end of the shard. Does not wait for new records. An iterator that
     * expired after five minutes without a poll is renewed, unless the reader began at the latest record and has read
     * none: that could skip records, so the poll fails.
     */
    public List<StreamRecord> poll(int recordsMax) {
        try {
            return read(recordsMax);
        } catch (SluiceException.Rejected rejected) {
            if (!rejected.code().equals("ExpiredIteratorException") || !position.isFixed()) {
                throw rejected;
            }
            iterator = seek();
            return read(recordsMax);
        }
    }

    private String seek() {
        return calls.await(
                StreamServiceGrpc.getGetShardIteratorMethod(),
                position.in(stream, shardId),
                leaderKey,
                GetShardIteratorResponse::getShardIterator);
    }

    private List<StreamRecord> read(int recordsMax) {
        var request = GetRecordsRequest.newBuilder().setShardIterator(iterator).setLimit(recordsMax);
        GetRecordsResponse response =
                calls.await(StreamServiceGrpc.getGetRecordsMethod(), request.build(), leaderKey, Function.identity());
        iterator = response.getNextShardIterator();
        if (response.getRecordsCount() > 0) {
            position = StartPosition.after(
                    response.getRecords(response.getRecordsCount() - 1).getSequenceNumber());
        }
        return response.getRecordsList().stream()
                .map(record -> new StreamRecord(
                        new RecordId(shardId, record.getSequenceNumber()),
                        Instant.ofEpochMilli(record.getApproximateArrivalTimestamp()),
                        record.getPartitionKey(),
                        record.getData().asReadOnlyByteBuffer()))
                .toList();
    }
}
