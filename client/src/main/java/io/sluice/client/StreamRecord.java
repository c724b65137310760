package io.sluice.client;

import io.sluice.api.v1.ShardRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/**
 * A record that was read from a stream. Its data may share memory with the records that were put with it; to keep a few
 * of many records, keep their {@link #bytes}.
 */
public record StreamRecord(RecordId id, Instant arrival, String partitionKey, ByteBuffer data) {
    /** A read-only view with its own position. */
    @Override
    public ByteBuffer data() {
        return data.asReadOnlyBuffer();
    }

    /** A copy of the data. */
    public byte[] bytes() {
        byte[] bytes = new byte[data.remaining()];
        data().get(bytes);
        return bytes;
    }

    /** The data decoded as UTF-8. */
    public String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    static StreamRecord of(String shardId, ShardRecord record) {
        return new StreamRecord(
                new RecordId(shardId, record.getSequenceNumber()),
                Instant.ofEpochMilli(record.getApproximateArrivalTimestamp()),
                record.getPartitionKey(),
                record.getData().asReadOnlyByteBuffer());
    }
}
