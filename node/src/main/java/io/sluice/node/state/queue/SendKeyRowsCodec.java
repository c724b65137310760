package io.sluice.node.state.queue;

import io.sluice.node.command.codec.BytesCodec;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.RowCodec;
import io.sluice.record.v1.KeptKeyRecord;
import io.sluice.record.v1.KeysCountRecord;
import io.sluice.record.v1.KeysDueRecord;
import io.sluice.record.v1.LifetimesCountRecord;

/** Codecs of idempotency keys and of the counters of keys and TTLs. */
final class SendKeyRowsCodec {
    static final RowCodec<SendKeyRow> KEY = ProtobufRowCodec.of(
            row -> KeptKeyRecord.newBuilder()
                    .setUntilMillis(row.untilMillis())
                    .setContent(BytesCodec.wrap(row.content()))
                    .setSequence(row.sequence())
                    .setScheduleId(row.scheduleId())
                    .setDueMillis(row.dueMillis())
                    .build(),
            bytes -> {
                KeptKeyRecord record = KeptKeyRecord.parseFrom(bytes);
                return new SendKeyRow(
                        record.getUntilMillis(),
                        BytesCodec.keep(record.getContent()),
                        record.getSequence(),
                        record.getScheduleId(),
                        record.getDueMillis());
            },
            // The key may have 128 characters.
            row -> 256 + row.scheduleId().length());

    static final RowCodec<SendKeysDueRow> DUE = ProtobufRowCodec.of(
            row -> KeysDueRecord.newBuilder().addAllKeys(row.keys()).build(),
            bytes -> new SendKeysDueRow(KeysDueRecord.parseFrom(bytes).getKeysList()),
            // The strings are shared with the rows they refer to while both are in memory.
            row -> 64 + 16 * row.keys().size());

    private SendKeyRowsCodec() {}

    static KeysCountRecord toRecord(KeysCount keys) {
        return KeysCountRecord.newBuilder()
                .setNext(keys.next())
                .setCount(keys.count())
                .setFloorMillis(keys.floorMillis())
                .build();
    }

    static KeysCount fromRecord(KeysCountRecord record) {
        return new KeysCount(record.getNext(), record.getCount(), record.getFloorMillis());
    }

    static LifetimesCountRecord toRecord(LifetimesCount lifetimes) {
        return LifetimesCountRecord.newBuilder()
                .setCount(lifetimes.count())
                .setFloorMillis(lifetimes.floorMillis())
                .build();
    }

    static LifetimesCount fromRecord(LifetimesCountRecord record) {
        return new LifetimesCount(record.getCount(), record.getFloorMillis());
    }
}
