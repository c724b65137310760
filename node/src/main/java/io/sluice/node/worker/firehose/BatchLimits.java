package io.sluice.node.worker.firehose;

import com.google.common.hash.Hashing;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.worker.firehose.format.RecordRules;
import io.sluice.node.worker.firehose.format.UserRecord;
import io.sluice.node.worker.pipe.PlanSink;
import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Ends a batch by size and age, and before it needs too much memory. */
final class BatchLimits implements PlanSink.BatchCounter {
    /** What a user record takes beside its data, also as a line under the error prefix. */
    private static final int RECORD_BYTES = 300;

    /** What a partition takes beside the text of its keys, with the key of its object. */
    private static final int PARTITION_BYTES = 600;

    /** Records of a batch may be so far apart even if the later ones belong in another folder. */
    private static final long SPAN_MILLIS_MIN = 60_000;

    private static final int PARTITION_BITS = 1 << 16;

    private final Destination destination;
    private final RecordRules rules;
    private final LongSupplier bytesMax;

    /** Counted by their hashes, and so a little too low, because thousands of shards may be counting. */
    private final BitSet partitions = new BitSet(0);

    private int partitionCount;
    private long oldestMillis;

    /** The last second that was found to have the folders of the oldest record. */
    private long sameFolderSecond = -1;

    private long dataBytes;
    private long bytes;
    private long addedBytes;
    private int userRecords;

    BatchLimits(Destination destination, RecordRules rules, LongSupplier bytesMax) {
        this.destination = destination;
        this.rules = rules;
        this.bytesMax = bytesMax;
    }

    /** A batch is due at its size. In a backlog it grows on to that size for each partition, which saves writes. */
    @Override
    public boolean add(ShardRecord record) {
        long arrivalMillis = record.getApproximateArrivalTimestamp();
        if (bytes == 0) {
            oldestMillis = arrivalMillis;
        }
        if (dataBytes / Math.max(1, partitionCount) >= destination.batchBytes() || !belongsInTime(arrivalMillis)) {
            return false;
        }
        addedBytes = record.getSerializedSize();
        destination.processing().run(record, this::count, (part, reason) -> countRecord());
        if (bytes > 0
                && (bytes + addedBytes > bytesMax.getAsLong()
                        || (destination.endpoint().isPresent() && userRecords > HttpTarget.RECORDS_MAX))) {
            return false;
        }
        bytes += addedBytes;
        dataBytes += record.getData().size();
        return true;
    }

    /** A backlog is cut where the time in a folder's name changes, so that old records get their own hour. */
    private boolean belongsInTime(long arrivalMillis) {
        long second = TimeUnit.MILLISECONDS.toSeconds(arrivalMillis);
        if (second == sameFolderSecond
                || arrivalMillis - oldestMillis
                        <= Math.max(SPAN_MILLIS_MIN, destination.interval().toMillis())) {
            return true;
        }
        boolean same = Stream.of(destination.objects(), destination.errors())
                .allMatch(place -> place.keys().hasSameFolder(oldestMillis, arrivalMillis));
        sameFolderSecond = same ? second : -1;
        return same;
    }

    private void countRecord() {
        userRecords++;
        addedBytes += RECORD_BYTES;
    }

    private void count(UserRecord part, Map<String, String> keys) {
        countRecord();
        addedBytes += destination.format().convertedBytes(part);
        if (!keys.isEmpty()) {
            String text = keys.toString();
            int bit = Math.floorMod(
                    Hashing.sipHash24(oldestMillis, 0).hashUnencodedChars(text).asInt(), PARTITION_BITS);
            if (!partitions.get(bit)) {
                partitions.set(bit);
                partitionCount++;
                addedBytes += PARTITION_BYTES + text.length();
            }
        }
    }

    @Override
    public long dueMillis() {
        return dataBytes >= destination.batchBytes()
                ? 0
                : oldestMillis + destination.interval().toMillis();
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public int format() {
        return rules.format();
    }
}
