package io.sluice.node.edge.delivery;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.edge.delivery.format.BadRecord;
import io.sluice.node.edge.delivery.format.RecordSplitter;
import io.sluice.node.edge.delivery.format.UserRecord;
import io.sluice.node.edge.stream.group.KplAggregates;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
    private static final int PARTS_MAX = 50_000;

    /** Gives each user record to {@code good} with its partition keys, or to {@code bad} with the reason. */
    void run(ShardRecord record, BiConsumer<UserRecord, Map<String, String>> good, BiConsumer<UserRecord, String> bad) {
        List<ShardRecord> packed = unpacks ? KplAggregates.unpack(record) : List.of();
        int room = PARTS_MAX;
        for (ShardRecord one : packed.isEmpty() ? List.of(record) : packed) {
            for (UserRecord part : split(UserRecord.of(one), room, bad)) {
                room--;
                try {
                    check.accept(part.data());
                    good.accept(part, partitions.keysOf(part.data()));
                } catch (BadRecord e) {
                    bad.accept(part, e.reason());
                }
            }
        }
    }

    private List<UserRecord> split(UserRecord whole, int room, BiConsumer<UserRecord, String> bad) {
        List<UserRecord> parts = new ArrayList<>(1);
        try {
            splitter.split(whole, part -> {
                if (parts.size() == room) {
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
