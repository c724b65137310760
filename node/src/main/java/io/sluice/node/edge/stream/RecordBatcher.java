package io.sluice.node.edge.stream;

import io.sluice.api.v1.PutRecordsRequestEntry;
import io.sluice.node.command.Bytes;
import io.sluice.node.command.ShardBatch;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.edge.resource.Digests;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.record.v1.StoredRecord;
import io.sluice.record.v1.StoredRecords;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/**
 * Validates the records of a call and packs them into commands. The same records always give the same commands, so a
 * retry through any node finds the replies to the first attempt.
 */
final class RecordBatcher {
    static final int RECORD_KIB_MAX = 1024;
    private static final int RECORD_BYTES_MAX = RECORD_KIB_MAX * 1024;
    private static final int RECORDS_MAX = 500;
    private static final int CALL_BYTES_MAX = 10 << 20;
    private static final int KEY_CHARS_MAX = 256;
    private static final int HASH_BITS = 128;
    private static final Pattern HASH_KEY = Pattern.compile("0|[1-9]\\d{0,38}");

    /** Of a command with more than one record. */
    private static final int PART_BYTES_MAX = 512 * 1024;

    private final Digests digests = new Digests();

    /** The records of one command: for each shard, their indexes in the call. */
    static final class Part {
        final int index;
        final SortedMap<Integer, List<Integer>> shards = new TreeMap<>();
        private int bytes;

        private Part(int index) {
            this.index = index;
        }

        StreamCommand.Put command(ResourceId stream, List<PutRecordsRequestEntry> records) {
            List<ShardBatch> batches = new ArrayList<>(shards.size());
            shards.forEach((shard, indexes) -> {
                StoredRecords.Builder stored = StoredRecords.newBuilder();
                for (int i : indexes) {
                    stored.addRecords(StoredRecord.newBuilder()
                            .setPartitionKey(records.get(i).getPartitionKeyBytes())
                            .setData(records.get(i).getData()));
                }
                batches.add(new ShardBatch(
                        shard, indexes.size(), new Bytes(stored.build().toByteArray())));
            });
            return new StreamCommand.Put(stream, batches);
        }
    }

    /** The parts of each tablet must be applied in order. {@code path} names a record in errors. */
    SortedMap<TabletId, List<Part>> split(
            ShardMap map, List<PutRecordsRequestEntry> records, IntFunction<String> path) {
        if (records.isEmpty() || records.size() > RECORDS_MAX) {
            throw StreamErrors.violation("records", "have length between 1 and " + RECORDS_MAX);
        }
        SortedMap<TabletId, List<Part>> byTablet = new TreeMap<>();
        long total = 0;
        for (int i = 0; i < records.size(); i++) {
            PutRecordsRequestEntry record = records.get(i);
            String key = record.getPartitionKey();
            if (key.isEmpty() || key.codePointCount(0, key.length()) > KEY_CHARS_MAX) {
                throw StreamErrors.violation(
                        path.apply(i) + "partitionKey", "have length between 1 and " + KEY_CHARS_MAX);
            }
            if (record.getData().size() > RECORD_BYTES_MAX) {
                throw StreamErrors.violation(
                        path.apply(i) + "data", "have length less than or equal to " + RECORD_BYTES_MAX);
            }
            byte[] keyBytes = key.getBytes(StandardCharsets.UTF_8);
            int bytes = keyBytes.length + record.getData().size();
            int shard = map.shardOf(hashKey(keyBytes, record.getExplicitHashKey()));
            List<Part> parts = byTablet.computeIfAbsent(map.tabletOf(shard), any -> new ArrayList<>());
            if (parts.isEmpty() || parts.get(parts.size() - 1).bytes + bytes > PART_BYTES_MAX) {
                parts.add(new Part(parts.size()));
            }
            Part part = parts.get(parts.size() - 1);
            part.shards.computeIfAbsent(shard, any -> new ArrayList<>()).add(i);
            part.bytes += bytes;
            total += bytes;
        }
        StreamErrors.require(total <= CALL_BYTES_MAX, "Records size exceeds 10 MB limit");
        return byTablet;
    }

    private BigInteger hashKey(byte[] partitionKey, String explicit) {
        if (explicit.isEmpty()) {
            return new BigInteger(1, digests.ofBody(partitionKey));
        }
        if (!HASH_KEY.matcher(explicit).matches() || new BigInteger(explicit).bitLength() > HASH_BITS) {
            throw StreamErrors.invalid("Invalid ExplicitHashKey. ExplicitHashKey must be in the range: [0, 2^128-1]."
                    + " Specified value was " + explicit);
        }
        return new BigInteger(explicit);
    }
}
