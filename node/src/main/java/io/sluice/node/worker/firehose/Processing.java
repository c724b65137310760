package io.sluice.node.worker.firehose;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.worker.firehose.format.BadRecord;
import io.sluice.node.worker.firehose.format.RecordSplitter;
import io.sluice.node.worker.firehose.format.UserRecord;
import io.sluice.node.worker.firehose.query.PartitionQuery;
import io.sluice.node.worker.pipe.KplAggregates;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * What happens to a shard's records before they are encoded.
 *
 * @param unpacks whether aggregates of the Kinesis Producer Library are unpacked
 * @param check throws {@link BadRecord} for data of the wrong format
 */
public record Processing(
        boolean unpacks, RecordSplitter splitter, Consumer<ByteString> check, PartitionQuery partitions) {
    /** Of one record. */
    private static final int PARTITIONS_MAX = 1_000;

    private static final int PARTS_MAX = 50_000;

    /** Gives each user record to {@code good} with its partition keys, or to {@code bad} with the reason. */
    void run(ShardRecord record, BiConsumer<UserRecord, Map<String, String>> good, BiConsumer<UserRecord, String> bad) {
        List<ShardRecord> packed = unpacks ? KplAggregates.unpack(record) : List.of();
        int room = PARTS_MAX;
        Set<Map<String, String>> seen = new HashSet<>();
        for (ShardRecord one : packed.isEmpty() ? List.of(record) : packed) {
            for (UserRecord part : split(UserRecord.of(one), room, bad)) {
                room--;
                try {
                    check.accept(part.data());
                    good.accept(part, withinLimit(partitions.keysOf(part.data()), seen));
                } catch (BadRecord e) {
                    bad.accept(part, e.reason());
                }
            }
        }
    }

    /** A batch cannot end within a record, and each partition costs memory and a write. */
    private static Map<String, String> withinLimit(Map<String, String> keys, Set<Map<String, String>> seen) {
        if (!keys.isEmpty() && seen.add(keys) && seen.size() > PARTITIONS_MAX) {
            seen.remove(keys);
            throw new BadRecord("The parts of the record have more than " + PARTITIONS_MAX + " partitions.");
        }
        return keys;
    }

    private List<UserRecord> split(UserRecord whole, int room, BiConsumer<UserRecord, String> bad) {
        List<UserRecord> parts = new ArrayList<>(1);
        try {
            splitter.split(whole, part -> {
                // The first part is the record itself, for which there is always room.
                if (parts.size() >= Math.max(1, room)) {
                    throw new BadRecord("The record has more than " + PARTS_MAX + " parts.");
                }
                parts.add(part);
            });
            return parts;
        } catch (BadRecord e) {
            bad.accept(whole, e.reason());
            return List.of();
        }
    }
}
