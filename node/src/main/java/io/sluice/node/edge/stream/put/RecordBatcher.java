package io.sluice.node.edge.stream.put;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.sluice.api.v1.PackedRecord;
import io.sluice.node.api.message.Digests;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.ShardLayout;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.ShardBatch;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.model.stream.StreamDefinition;
import io.sluice.node.model.stream.StreamSetting;
import io.sluice.record.v1.StoredRecord;
import io.sluice.record.v1.StoredRecords;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/**
 * Validates the records of one call and packs them into commands. The same records and layout always give the same
 * commands, so a retry through any node finds the replies to the first attempt.
 */
public final class RecordBatcher {
    public static final int RECORD_KIB_DEFAULT = 1024;
    public static final Pattern HASH_KEY = Pattern.compile("0|[1-9]\\d{0,38}");
    private static final int CALL_BYTES_MAX = 10 << 20;
    private static final int KEY_CHARS_MAX = 256;
    private static final int HASH_BITS = 128;
    /** Of a command with more than one record. */
    private static final int PART_BYTES_MAX = 512 * 1024;

    /** The same for packed records. They can be so many that their tags and lengths count too. */
    private static final int PACKED_PART_BYTES_MAX = 1 << 20;

    private static final int RECORD_OVERHEAD_BYTES = 16;

    private static final long FNV_PRIME = 0x100000001B3L;
    private static final Digests DIGESTS = new Digests();

    private final IncomingRecords incoming;
    private final List<PackedRecord> records;
    private final BigInteger[] hashKeys;
    private final ByteString[] keys;

    /** The records of one command: for each shard, their indexes in the call. */
    final class Part {
        final SortedMap<Integer, List<Integer>> shards = new TreeMap<>();
        final TabletId tablet;
        final int layout;
        /** Differs between parts with other records, shards or layouts, so none gets the reply to another. */
        long fingerprint;

        private int bytes;

        private Part(TabletId tablet, int layout) {
            this.tablet = tablet;
            this.layout = layout;
            this.fingerprint = (layout + 1L) * FNV_PRIME;
        }

        private void add(int shard, int index) {
            shards.computeIfAbsent(shard, any -> new ArrayList<>()).add(index);
            fingerprint = (((fingerprint ^ shard) * FNV_PRIME) ^ index) * FNV_PRIME;
            bytes += partBytes(index);
        }

        List<ShardBatch> batches() {
            List<ShardBatch> batches = new ArrayList<>(shards.size());
            shards.forEach((shard, indexes) -> batches.add(new ShardBatch(shard, indexes.size(), encode(indexes))));
            return batches;
        }
    }

    /** {@code path} names a record in errors. */
    RecordBatcher(StreamDefinition stream, CallId id, IncomingRecords incoming, IntFunction<String> path) {
        this.incoming = incoming;
        this.records = incoming.list();
        this.hashKeys = new BigInteger[records.size()];
        this.keys = new ByteString[records.size()];
        boolean spread = stream.has(StreamSetting.AUTO_DISTRIBUTION);
        int bytesMax = recordKibMax(stream) * 1024;
        long total = 0;
        for (int i = 0; i < records.size(); i++) {
            PackedRecord record = records.get(i);
            String key = record.getPartitionKey();
            if ((key.isEmpty() && !spread) || key.codePointCount(0, key.length()) > KEY_CHARS_MAX) {
                throw StreamErrors.violation(
                        path.apply(i) + "partitionKey", "have length between 1 and " + KEY_CHARS_MAX);
            }
            if (record.getData().size() > bytesMax) {
                throw StreamErrors.violation(path.apply(i) + "data", "have length less than or equal to " + bytesMax);
            }
            keys[i] = ByteString.copyFromUtf8(key);
            hashKeys[i] = spread
                    ? hashKey(id.client() + " " + id.call() + " " + i)
                    : hashKey(key, record.getExplicitHashKey());
            total += size(i);
        }
        StreamErrors.require(total <= CALL_BYTES_MAX || records.size() == 1, "Records size exceeds 10 MB limit");
    }

    public static int recordKibMax(StreamDefinition stream) {
        return stream.has(StreamSetting.RECORD_KIB_MAX)
                ? Integer.parseInt(stream.get(StreamSetting.RECORD_KIB_MAX))
                : RECORD_KIB_DEFAULT;
    }

    int count() {
        return records.size();
    }

    /** Where the first record goes. */
    TabletId firstTablet(ShardLayout layout) {
        return layout.shardOf(hashKeys[0]).tablet();
    }

    /** For each tablet the parts, which must be applied in order. */
    Collection<List<Part>> split(ShardLayout layout, IntPredicate wanted) {
        int bytesMax = incoming.isPacked() ? PACKED_PART_BYTES_MAX : PART_BYTES_MAX;
        SortedMap<TabletId, List<Part>> byTablet = new TreeMap<>();
        for (int i = 0; i < records.size(); i++) {
            if (wanted.test(i)) {
                ShardPlacement shard = layout.shardOf(hashKeys[i]);
                List<Part> parts = byTablet.computeIfAbsent(shard.tablet(), any -> new ArrayList<>());
                if (parts.isEmpty() || parts.get(parts.size() - 1).bytes + partBytes(i) > bytesMax) {
                    parts.add(new Part(shard.tablet(), layout.number()));
                }
                parts.get(parts.size() - 1).add(shard.index(), i);
            }
        }
        return byTablet.values();
    }

    /** Packed records that are one batch stay as they came, unless they have bytes that are not to be stored. */
    private Bytes encode(List<Integer> indexes) {
        if (indexes.size() == records.size()
                && incoming.isPacked()
                && incoming.packed().size() == encodedBytes()) {
            return incoming.packed();
        }
        StoredRecords.Builder stored = StoredRecords.newBuilder();
        for (int i : indexes) {
            stored.addRecords(StoredRecord.newBuilder()
                    .setPartitionKey(keys[i])
                    .setData(records.get(i).getData()));
        }
        return new Bytes(stored.build().toByteArray());
    }

    /** The size of the shortest encoding of all keys and data. */
    private int encodedBytes() {
        int bytes = 0;
        for (int i = 0; i < keys.length; i++) {
            bytes += fieldBytes(fieldBytes(keys[i].size())
                    + fieldBytes(records.get(i).getData().size()));
        }
        return bytes;
    }

    private static int fieldBytes(int length) {
        return length == 0 ? 0 : 1 + CodedOutputStream.computeUInt32SizeNoTag(length) + length;
    }

    private int partBytes(int index) {
        return size(index) + (incoming.isPacked() ? RECORD_OVERHEAD_BYTES : 0);
    }

    private int size(int index) {
        return keys[index].size() + records.get(index).getData().size();
    }

    public static BigInteger hashKey(String partitionKey) {
        return new BigInteger(1, DIGESTS.ofBody(partitionKey.getBytes(StandardCharsets.UTF_8)));
    }

    private static BigInteger hashKey(String partitionKey, String explicit) {
        if (explicit.isEmpty()) {
            return hashKey(partitionKey);
        }
        if (!HASH_KEY.matcher(explicit).matches() || new BigInteger(explicit).bitLength() > HASH_BITS) {
            throw StreamErrors.invalid("Invalid ExplicitHashKey. ExplicitHashKey must be in the range: [0, 2^128-1]."
                    + " Specified value was " + explicit);
        }
        return new BigInteger(explicit);
    }
}
