package io.sluice.node.worker.firehose;

import com.google.common.hash.Hashing;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.worker.pipe.PlanSink;
import java.util.BitSet;
import java.util.Map;

/** Ends a batch by size and age, and before it needs too much memory or too many objects. */
final class BatchLimits implements PlanSink.BatchCounter {

    /** What a user record takes beside its data, also as a line under the error prefix. */
    private static final int RECORD_BYTES = 240;

    /** A backlog is cut by time too, so that old records get the prefix of their own hour. */
    private static final long SPAN_MILLIS_MIN = 60_000;

    /** Each endpoint that hangs holds a request, and all deliveries of a node share the memory for those. */
    private static final int ENDPOINT_SHARE = 8;

    private static final int PARTITION_BITS = 16 * Processing.PARTITIONS_MAX;

    private final Destination destination;
    private final long bytesMax;

    /** Counted by their hashes, and so a little too low, because thousands of shards may be counting. */
    private final BitSet partitions = new BitSet(0);

    private int partitionCount;
    private long oldestMillis;
    private long dataBytes;
    private long bytes;
    private int userRecords;

    BatchLimits(Destination destination, long bytesMax) {
        this.destination = destination;
        this.bytesMax = destination.endpoint().isPresent() ? bytesMax / ENDPOINT_SHARE : bytesMax;
    }

    @Override
    public boolean add(ShardRecord record) {
        long arrivalMillis = record.getApproximateArrivalTimestamp();
        if (bytes == 0) {
            oldestMillis = arrivalMillis;
        }
        if (isFull()
                || arrivalMillis - oldestMillis
                        > Math.max(SPAN_MILLIS_MIN, destination.interval().toMillis())) {
            return false;
        }
        int before = userRecords;
        destination.processing().run(record, (part, keys) -> count(keys), (part, reason) -> userRecords++);
        long more = record.getSerializedSize()
                + destination.format().growthMax(record.getData())
                + (long) RECORD_BYTES * (userRecords - before);
        if (bytes > 0
                && (bytes + more > bytesMax
                        || (destination.endpoint().isPresent() && userRecords > HttpTarget.RECORDS_MAX))) {
            return false;
        }
        bytes += more;
        dataBytes += record.getData().size();
        return true;
    }

    private void count(Map<String, String> keys) {
        userRecords++;
        if (!keys.isEmpty()) {
            int bit = Math.floorMod(
                    Hashing.sipHash24(oldestMillis, 0)
                            .hashUnencodedChars(keys.toString())
                            .asInt(),
                    PARTITION_BITS);
            partitionCount += partitions.get(bit) ? 0 : 1;
            partitions.set(bit);
        }
    }

    private boolean isFull() {
        return dataBytes >= destination.batchBytes() || partitionCount >= Processing.PARTITIONS_MAX;
    }

    @Override
    public long dueMillis() {
        return isFull() ? 0 : oldestMillis + destination.interval().toMillis();
    }

    @Override
    public long bytes() {
        return bytes;
    }
}
