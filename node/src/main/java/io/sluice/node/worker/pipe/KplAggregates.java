package io.sluice.node.worker.pipe;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.call.ProtobufValues;
import io.sluice.node.api.message.Digests;
import io.sluice.record.v1.KplAggregate;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Reads the records in which the Kinesis Producer Library packs many: a magic number, a protobuf, and its MD5. */
public final class KplAggregates {
    private static final ByteString MAGIC = ByteString.fromHex("f3899ac2");
    private static final int DIGEST_BYTES = 16;
    private static final int KEY_CHARS_MAX = 256;
    private static final Digests DIGESTS = new Digests();

    private KplAggregates() {}

    /** The user records, with the sequence number of the whole. None unless it is a valid aggregate. */
    public static List<ShardRecord> unpack(ShardRecord record) {
        KplAggregate aggregate =
                parse(record.getData()).filter(KplAggregates::hasValidKeys).orElse(KplAggregate.getDefaultInstance());
        return Lists.transform(
                aggregate.getRecordsList(),
                user -> record.toBuilder()
                        .setPartitionKey(aggregate.getPartitionKeys((int) user.getPartitionKeyIndex()))
                        .setData(user.getData())
                        .build());
    }

    static boolean resemblesOne(ShardRecord record) {
        return record.getData().startsWith(MAGIC);
    }

    private static Optional<KplAggregate> parse(ByteString data) {
        int end = data.size() - DIGEST_BYTES;
        if (end <= MAGIC.size() || !data.startsWith(MAGIC)) {
            return Optional.empty();
        }
        byte[] message = data.substring(MAGIC.size(), end).toByteArray();
        try {
            return data.endsWith(ByteString.copyFrom(DIGESTS.ofBody(message)))
                            && !ProtobufValues.areTooMany(message, KplAggregate.getDescriptor())
                    ? Optional.of(KplAggregate.parseFrom(message))
                    : Optional.empty();
        } catch (IOException malformed) {
            return Optional.empty();
        }
    }

    private static boolean hasValidKeys(KplAggregate aggregate) {
        return aggregate.getPartitionKeysList().stream()
                        .allMatch(key -> key.codePointCount(0, key.length()) <= KEY_CHARS_MAX)
                && aggregate.getRecordsList().stream()
                        .allMatch(user ->
                                Long.compareUnsigned(user.getPartitionKeyIndex(), aggregate.getPartitionKeysCount())
                                        < 0);
    }
}
