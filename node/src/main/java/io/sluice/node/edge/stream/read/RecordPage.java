package io.sluice.node.edge.stream.read;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.ChildShard;
import io.sluice.api.v1.GetRecordsResponse;
import io.sluice.api.v1.RecordBatch;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.call.UnreadableData;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.api.stream.ShardIds;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.codec.BytesCodec;
import io.sluice.node.edge.stream.shard.ShardMap;
import io.sluice.node.model.CipherFrames;
import io.sluice.node.model.Epochs;
import io.sluice.node.model.JournalBatch;
import io.sluice.record.v1.StoredRecord;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/** Collects the records of one response from several reads. */
public final class RecordPage {
    private final ShardIterator start;
    private final int limit;
    private final LongFunction<String> encryption;
    private final Epochs epochs;
    private final boolean packed;
    private final PayloadCipher cipher;
    private final List<JournalBatch> batches = new ArrayList<>();

    /** The positions in {@link #batches} of those that were stored encrypted. */
    private final BitSet encrypted = new BitSet();

    private int room;
    private long next;
    private int count;
    private long bytes;
    private long ageMillis;
    private long unread;
    private boolean full;
    private boolean ended;
    private boolean ahead = true;
    private Optional<String> failure = Optional.empty();

    public RecordPage(ShardIterator start, int limit, ShardMap map, PayloadCipher cipher) {
        this(start, limit, map::encryptionAt, map.epochs(start.shard()), false, cipher);
    }

    /** A {@code packed} page answers with batches as they are stored, instead of single records. */
    RecordPage(
            ShardIterator start,
            int limit,
            LongFunction<String> encryption,
            Epochs epochs,
            boolean packed,
            PayloadCipher cipher) {
        this.start = start;
        this.limit = limit;
        this.room = limit;
        this.encryption = encryption;
        this.epochs = epochs;
        this.packed = packed;
        this.cipher = cipher;
        this.next = start.number();
    }

    int shard() {
        return start.shard();
    }

    /** Leaves so many records of the limit to the pages before this one in the response. */
    void leave(int records) {
        room = limit - records;
    }

    boolean isFull() {
        return full;
    }

    /** Whether a replica that is behind could have left out records, or reported the reader as caught up too early. */
    boolean needsLeader() {
        return !full || unread == 0;
    }

    StreamQuery.Read nextRead() {
        return new StreamQuery.Read(start.id(), start.shard(), next, room - count);
    }

    /** Adds records until the page has {@code bytesMax}. Returns whether the same replica has more that fit. */
    boolean add(StreamReply.Batches read, long bytesMax) {
        for (JournalBatch stored : read.batches()) {
            if (full) {
                break;
            }
            JournalBatch batch;
            try {
                batch = StoredBatches.slice(
                        stored, Math.max(next, stored.first()), room - count, bytesMax - bytes, cipher);
            } catch (UnreadableData e) {
                fail("Records up to " + new SequenceNumber(start.id(), start.shard(), stored.next() - 1).text(epochs)
                        + ": " + e.reason());
                break;
            }
            encrypted.set(batches.size(), CipherFrames.isEncrypted(stored.records()));
            batches.add(batch);
            next = batch.next();
            count += batch.count();
            bytes += batch.size();
            full = count == room || bytes >= bytesMax;
            // Clients take 0 for the end of the shard.
            ageMillis = Math.max(1, read.nowMillis() - batch.millis());
        }
        unread = read.batches().isEmpty() ? 0 : read.next() - next;
        ended = read.closed() && unread == 0;
        ahead = next > read.next();
        return unread > 0 && !full && failure.isEmpty();
    }

    /** Ends the page before records that the tier has not sent. */
    void endBefore(StreamReply.Tiered rest) {
        unread = rest.next() - next;
        ageMillis = Math.max(1, rest.nowMillis() - rest.blocks().get(0).firstMillis());
    }

    /** Ends the page before a record that cannot be read. */
    void fail(String reason) {
        String text = ShardIds.of(start.shard()) + ": " + reason;
        failure = Optional.of(text);
        ageMillis = Math.max(1, ageMillis);
        cipher.failures().add(start.id(), start.stream().name(), text);
    }

    Optional<String> failure() {
        return failure;
    }

    boolean isEmpty() {
        return count == 0;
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
        return ageMillis;
    }

    /** The time between the first and the last record of a page that is not empty. */
    long spanMillis() {
        return batches.get(batches.size() - 1).millis() - batches.get(0).millis();
    }

    long unread() {
        return unread;
    }

    int count() {
        return count;
    }

    /** As stored: keys, data and a few bytes for each record. */
    long bytes() {
        return bytes;
    }

    ShardIterator position(long nowMillis) {
        return start.at(next, nowMillis);
    }

    /**
     * A response has either the children of an ended shard or the next iterator.
     *
     * @param imitatesKms whether a record that was stored in the clear may show the encryption of its stream
     */
    GetRecordsResponse.Builder finish(List<ChildShard> children, long nowMillis, boolean imitatesKms) {
        GetRecordsResponse.Builder response = GetRecordsResponse.newBuilder();
        LongFunction<ByteString> sequence = SequenceNumber.writer(start.id(), start.shard(), epochs);
        for (int i = 0; i < batches.size(); i++) {
            JournalBatch batch = batches.get(i);
            if (packed) {
                response.addBatches(RecordBatch.newBuilder()
                        .setFirstSequenceNumberBytes(sequence.apply(batch.first()))
                        .setApproximateArrivalTimestamp(batch.millis())
                        .setRecords(BytesCodec.wrap(batch.records())));
            } else {
                unpack(
                        batch,
                        imitatesKms || encrypted.get(i) ? encryption.apply(batch.millis()) : "",
                        sequence,
                        response);
            }
        }
        return response.setMillisBehindLatest(unread == 0 ? 0 : ageMillis)
                .setRecordsBehindLatest(unread)
                .addAllChildShards(children)
                .setNextShardIterator(children.isEmpty() ? position(nowMillis).text() : "");
    }

    private static void unpack(
            JournalBatch batch,
            String encryptionType,
            LongFunction<ByteString> sequence,
            GetRecordsResponse.Builder response) {
        ShardRecord.Builder unpacked = ShardRecord.newBuilder()
                .setApproximateArrivalTimestamp(batch.millis())
                .setEncryptionTypeBytes(ByteString.copyFromUtf8(encryptionType));
        long number = batch.first();
        for (StoredRecord record : StoredBatches.decode(batch.records())) {
            response.addRecords(unpacked.setSequenceNumberBytes(sequence.apply(number++))
                    .setPartitionKeyBytes(record.getPartitionKey())
                    .setData(record.getData())
                    .build());
        }
    }
}
