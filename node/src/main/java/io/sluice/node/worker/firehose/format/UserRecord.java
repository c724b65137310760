package io.sluice.node.worker.firehose.format;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.ShardRecord;

/** What is delivered as one record: a record of the shard, or a part of one. */
public record UserRecord(ByteString data, long arrivalMillis, ByteString sequenceNumber) {
    public static UserRecord of(ShardRecord record) {
        return new UserRecord(
                record.getData(), record.getApproximateArrivalTimestamp(), record.getSequenceNumberBytes());
    }

    UserRecord slice(int from, int to) {
        return new UserRecord(data.substring(from, to), arrivalMillis, sequenceNumber);
    }
}
