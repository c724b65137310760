package io.sluice.client;

import io.sluice.api.v1.ChildShard;
import io.sluice.api.v1.GetRecordsRequest;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.GetShardIteratorResponse;
import io.sluice.api.v1.StreamServiceGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads one shard in order. A failed poll does not move the position. Not thread-safe. */
public final class ShardReader {
    private final PromptCalls calls;
    private final String stream;
    private final String shardId;
    private final String leaderKey;
    private StartPosition position;
    private String iterator;
    private Map<String, List<String>> children = Map.of();
    private long lag;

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
        return poll(recordsMax, Duration.ZERO);
    }

    /** The same, but waits up to a second for a first record. The result may lack the newest records. */
    public List<StreamRecord> poll(int recordsMax, Duration wait) {
        if (hasEnded()) {
            return List.of();
        }
        try {
            return read(recordsMax, wait);
        } catch (SluiceException.Rejected rejected) {
            renew(rejected);
            return read(recordsMax, wait);
        }
    }

    public String shardId() {
        return shardId;
    }

    /** Whether the shard was split or merged, and all its records have been read. */
    public boolean hasEnded() {
        return !children.isEmpty();
    }

    /** The shards that continue one that has ended, each with all its parents. */
    public Map<String, List<String>> children() {
        return children;
    }

    /** The number of records that the last poll left unread. */
    public long lag() {
        return lag;
    }

    String leaderKey() {
        return leaderKey;
    }

    String iterator() {
        return iterator;
    }

    /** Replaces an iterator that has expired, or throws the rejection. */
    void renew(SluiceException.Rejected rejected) {
        if (!rejected.code().equals("ExpiredIteratorException") || !position.isFixed()) {
            throw rejected;
        }
        iterator = seek();
    }

    private String seek() {
        return calls.await(
                StreamServiceGrpc.getGetShardIteratorMethod(),
                position.in(stream, shardId),
                leaderKey,
                GetShardIteratorResponse::getShardIterator);
    }

    private List<StreamRecord> read(int recordsMax, Duration wait) {
        GetRecordsRequest request = request(recordsMax, wait).build();
        return advance(calls.work(StreamServiceGrpc.getGetRecordsMethod(), request, leaderKey, wait));
    }

    GetRecordsRequest.Builder request(int recordsMax, Duration wait) {
        return GetRecordsRequest.newBuilder()
                .setShardIterator(iterator)
                .setLimit(recordsMax)
                .setPacked(true)
                .setWaitMillis(Math.toIntExact(wait.toMillis()));
    }

    /** Moves past the records of a response to {@link #iterator}, and returns them. */
    List<StreamRecord> advance(GetRecordsResponse response) {
        List<StreamRecord> records = RecordBatches.unpack(shardId, response);
        lag = response.getRecordsBehindLatest();
        children = response.getChildShardsList().stream()
                .collect(Collectors.toUnmodifiableMap(
                        ChildShard::getShardId, child -> List.copyOf(child.getParentShardsList())));
        iterator = response.getNextShardIterator();
        if (!records.isEmpty()) {
            position = StartPosition.after(records.get(records.size() - 1).id().sequenceNumber());
        }
        return records;
    }
}
