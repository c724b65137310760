package io.sluice.node.state.topic;

import io.sluice.node.command.AccountEntry;
import io.sluice.node.command.DeliveryAttempt;
import io.sluice.node.command.OutboundDelivery;
import io.sluice.node.command.Replay;
import io.sluice.node.command.SubscriptionVersion;
import io.sluice.node.command.codec.NamedValuesCodec;
import io.sluice.node.command.codec.OutboundCodec;
import io.sluice.node.command.codec.TopicCodec;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.RowCodec;
import io.sluice.record.v1.AccountEntryRecord;
import io.sluice.record.v1.BacklogRowRecord;
import io.sluice.record.v1.DeduplicationRowRecord;
import io.sluice.record.v1.DeliveryAttemptRecord;
import io.sluice.record.v1.OutboundDeliveryRecord;
import io.sluice.record.v1.ReplayRecord;
import io.sluice.record.v1.SubscriptionVersionRecord;
import io.sluice.record.v1.TopicIndexRowRecord;
import io.sluice.record.v1.TopicRowRecord;
import io.sluice.record.v1.TopicStateRowRecord;

/** Converts the rows of topics to and from protobuf. */
final class TopicRowsCodec {
    static final RowCodec<TopicRow> TOPIC = ProtobufRowCodec.of(
            TopicRowsCodec::toRecord,
            bytes -> fromRecord(TopicRowRecord.parseFrom(bytes)),
            row -> 256
                    + NamedValuesCodec.weight(row.tags())
                    + NamedValuesCodec.weight(row.settings().attributes()));
    static final RowCodec<TopicStateRow> TOPIC_STATE =
            ProtobufRowCodec.of(TopicRowsCodec::toRecord, bytes -> fromRecord(TopicStateRowRecord.parseFrom(bytes)));
    static final RowCodec<SubscriptionVersion> SUBSCRIPTION_VERSION = ProtobufRowCodec.of(
            TopicCodec::toRecord,
            bytes -> TopicCodec.fromRecord(SubscriptionVersionRecord.parseFrom(bytes)),
            row -> 512 + NamedValuesCodec.weight(row.attributes()));
    static final RowCodec<TopicIndexRow> TOPIC_INDEX =
            ProtobufRowCodec.of(TopicRowsCodec::toRecord, bytes -> fromRecord(TopicIndexRowRecord.parseFrom(bytes)));
    static final RowCodec<DeduplicationRow> DEDUPLICATION = ProtobufRowCodec.of(
            TopicRowsCodec::toRecord,
            bytes -> fromRecord(DeduplicationRowRecord.parseFrom(bytes)),
            row -> 64 + row.key().length());

    static final RowCodec<Replay> REPLAY =
            ProtobufRowCodec.of(TopicCodec::toRecord, bytes -> TopicCodec.fromRecord(ReplayRecord.parseFrom(bytes)));

    static final RowCodec<BacklogRow> BACKLOG =
            ProtobufRowCodec.of(TopicRowsCodec::toRecord, bytes -> fromRecord(BacklogRowRecord.parseFrom(bytes)));

    static final RowCodec<OutboundDelivery> DELIVERY = ProtobufRowCodec.of(
            OutboundCodec::toRecord, bytes -> OutboundCodec.fromRecord(OutboundDeliveryRecord.parseFrom(bytes)));

    static final RowCodec<DeliveryAttempt> ATTEMPT = ProtobufRowCodec.of(
            OutboundCodec::toRecord,
            bytes -> OutboundCodec.fromRecord(DeliveryAttemptRecord.parseFrom(bytes)),
            row -> 160 + row.answer().length());

    static final RowCodec<AccountEntry> ENTRY = ProtobufRowCodec.of(
            OutboundCodec::toRecord,
            bytes -> OutboundCodec.fromRecord(AccountEntryRecord.parseFrom(bytes)),
            row -> 256 + NamedValuesCodec.weight(row.attributes()));

    private TopicRowsCodec() {}

    private static TopicRowRecord toRecord(TopicRow row) {
        return TopicRowRecord.newBuilder()
                .setSettings(TopicCodec.toRecord(row.settings()))
                .addAllTags(NamedValuesCodec.toRecords(row.tags()))
                .build();
    }

    private static TopicRow fromRecord(TopicRowRecord record) {
        return new TopicRow(
                TopicCodec.fromRecord(record.getSettings()), NamedValuesCodec.fromRecords(record.getTagsList()));
    }

    private static TopicIndexRowRecord toRecord(TopicIndexRow row) {
        return TopicIndexRowRecord.newBuilder().setNumber(row.number()).build();
    }

    private static TopicIndexRow fromRecord(TopicIndexRowRecord record) {
        return new TopicIndexRow(record.getNumber());
    }

    private static DeduplicationRowRecord toRecord(DeduplicationRow row) {
        return DeduplicationRowRecord.newBuilder()
                .setKey(row.key())
                .setMillis(row.millis())
                .build();
    }

    private static DeduplicationRow fromRecord(DeduplicationRowRecord record) {
        return new DeduplicationRow(record.getKey(), record.getMillis());
    }

    private static TopicStateRowRecord toRecord(TopicStateRow row) {
        return TopicStateRowRecord.newBuilder()
                .setRevision(row.revision())
                .setSubscriptions(row.subscriptions())
                .setUnconfirmed(row.unconfirmed())
                .setFilters(row.filters())
                .setDeduplicationFloor(row.deduplicationFloor())
                .setOutbound(row.outbound())
                .setArchiveMillis(row.archiveMillis())
                .setDeleted(row.deleted())
                .build();
    }

    private static TopicStateRow fromRecord(TopicStateRowRecord record) {
        return new TopicStateRow(
                record.getRevision(),
                record.getSubscriptions(),
                record.getUnconfirmed(),
                record.getFilters(),
                record.getDeduplicationFloor(),
                record.getOutbound(),
                record.getArchiveMillis(),
                record.getDeleted());
    }

    private static BacklogRowRecord toRecord(BacklogRow row) {
        return BacklogRowRecord.newBuilder()
                .setLastNumber(row.lastNumber())
                .setLastAttempt(row.lastAttempt())
                .setNextLive(row.nextLive())
                .setReplay(row.replay())
                .setNextReplayed(row.nextReplayed())
                .setWaiting(row.waiting())
                .setWaitingBytes(row.waitingBytes())
                .setFailed(row.failed())
                .setFailedBytes(row.failedBytes())
                .build();
    }

    private static BacklogRow fromRecord(BacklogRowRecord record) {
        return new BacklogRow(
                record.getLastNumber(),
                record.getLastAttempt(),
                record.getNextLive(),
                record.getReplay(),
                record.getNextReplayed(),
                record.getWaiting(),
                record.getWaitingBytes(),
                record.getFailed(),
                record.getFailedBytes());
    }
}
