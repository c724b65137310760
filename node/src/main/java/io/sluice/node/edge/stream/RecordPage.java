package io.sluice.node.edge.stream;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.sluice.api.v1.ChildShard;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.command.JournalBatch;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.codec.BytesCodec;
import io.sluice.record.v1.StoredRecord;
import io.sluice.record.v1.StoredRecords;
import java.util.List;
import java.util.function.LongFunction;

/** Collects the records of one response from several reads. */
final class RecordPage {
    private final ShardIterator start;
    private final int limit;
    private final LongFunction<ByteString> sequence;
    private final ByteString encryption;
    private final GetRecordsResponse.Builder response = GetRecordsResponse.newBuilder();
    private long next;
    private long bytes;
    private boolean full;
    private boolean ended;
    private boolean ahead = true;

    RecordPage(ShardIterator start, int limit, String encryption) {
        this.encryption = ByteString.copyFromUtf8(encryption);
        this.start = start;
        this.limit = limit;
        this.sequence = SequenceNumber.writer(start.id(), start.shard());
        this.next = start.number();
    }

    boolean isFull() {
        return full;
    }

    StreamQuery.Read nextRead() {
        return new StreamQuery.Read(start.id(), start.shard(), next, limit - response.getRecordsCount());
    }

    /** Adds records until the page has {@code bytesMax}. Returns whether the same replica has more that fit. */
    boolean add(StreamReply.Batches read, int bytesMax) {
        for (JournalBatch batch : read.batches()) {
            if (full) {
                break;
            }
            List<StoredRecord> records = decode(batch);
            next = Math.max(next, batch.first());
            for (; next < batch.next() && !full; next++) {
                StoredRecord record = records.get((int) (next - batch.first()));
                response.addRecords(ShardRecord.newBuilder()
                        .setSequenceNumberBytes(sequence.apply(next))
                        .setApproximateArrivalTimestamp(batch.millis())
                        .setPartitionKeyBytes(record.getPartitionKey())
                        .setData(record.getData())
                        .setEncryptionTypeBytes(encryption));
                bytes += record.getPartitionKey().size() + record.getData().size();
                full = response.getRecordsCount() == limit || bytes >= bytesMax;
            }
            // Clients take 0 for the end of the shard.
            response.setMillisBehindLatest(Math.max(1, read.nowMillis() - batch.millis()));
        }
        long left = read.batches().isEmpty() ? 0 : read.next() - next;
        response.setRecordsBehindLatest(left);
        ended = read.closed() && left == 0;
        ahead = next > read.next();
        return left > 0 && !full;
    }

    boolean isEmpty() {
        return response.getRecordsCount() == 0;
    }

    /** Whether the shard is closed and has no further records. */
    boolean hasEnded() {
        return ended;
    }

    /** Whether no replica that was read has reached this position. */
    boolean isAhead() {
        return ahead;
    }

    long ageMillis() {
        return response.getMillisBehindLatest();
    }

    /** The time between the first and the last record of a page that is not empty. */
    long spanMillis() {
        return response.getRecords(response.getRecordsCount() - 1).getApproximateArrivalTimestamp()
                - response.getRecords(0).getApproximateArrivalTimestamp();
    }

    long unread() {
        return response.getRecordsBehindLatest();
    }

    long bytes() {
        return bytes;
    }

    ShardIterator position(long nowMillis) {
        return start.at(next, nowMillis);
    }

    /** A response has either the children of an ended shard or the next iterator. */
    GetRecordsResponse finish(List<ChildShard> children, long nowMillis) {
        return response.addAllChildShards(children)
                .setNextShardIterator(children.isEmpty() ? position(nowMillis).text() : "")
                .build();
    }

    static List<StoredRecord> decode(JournalBatch batch) {
        try {
            return BytesCodec.parse(StoredRecords.parser(), batch.records()).getRecordsList();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("unreadable records", e);
        }
    }
}
