package io.sluice.node.command.codec;

import io.sluice.node.command.DeliveryBatch;
import io.sluice.node.command.DeliveryItem;
import io.sluice.node.command.DeliveryTarget;
import io.sluice.node.command.JournalBatch;
import io.sluice.node.command.JournalSummary;
import io.sluice.node.model.ResourceId;
import io.sluice.record.v1.DeliveryBatchRecord;
import io.sluice.record.v1.DeliveryItemRecord;
import io.sluice.record.v1.DeliveryTargetRecord;
import io.sluice.record.v1.JournalBatchRecord;
import io.sluice.record.v1.JournalSummaryRecord;

/** Converts the values of journals to and from protobuf. */
public final class JournalCodec {
    private JournalCodec() {}

    public static JournalBatchRecord toRecord(JournalBatch batch) {
        return JournalBatchRecord.newBuilder()
                .setFirst(batch.first())
                .setCount(batch.count())
                .setMillis(batch.millis())
                .setRecords(BytesCodec.wrap(batch.records()))
                .setSize(batch.size())
                .build();
    }

    public static JournalBatch fromRecord(JournalBatchRecord record) {
        return new JournalBatch(
                record.getFirst(),
                record.getCount(),
                record.getMillis(),
                BytesCodec.slice(record.getRecords()),
                record.getSize());
    }

    public static JournalSummaryRecord toRecord(JournalSummary summary) {
        return JournalSummaryRecord.newBuilder()
                .setName(summary.name())
                .setIndex(summary.index())
                .setAppended(summary.appended())
                .setRecords(summary.records())
                .setBytes(summary.bytes())
                .setAgeMillis(summary.ageMillis())
                .setResource(summary.resource().value())
                .build();
    }

    public static JournalSummary fromRecord(JournalSummaryRecord record) {
        return new JournalSummary(
                record.getName(),
                record.getIndex(),
                record.getAppended(),
                record.getRecords(),
                record.getBytes(),
                record.getAgeMillis(),
                new ResourceId(record.getResource()));
    }

    public static DeliveryItemRecord toRecord(DeliveryItem item) {
        return DeliveryItemRecord.newBuilder()
                .setNumber(item.number())
                .setPayload(BytesCodec.wrap(item.payload()))
                .setGroupId(item.groupId())
                .build();
    }

    public static DeliveryItem fromRecord(DeliveryItemRecord record) {
        return new DeliveryItem(record.getNumber(), BytesCodec.keep(record.getPayload()), record.getGroupId());
    }

    public static DeliveryTargetRecord toRecord(DeliveryTarget target) {
        return DeliveryTargetRecord.newBuilder()
                .setResource(target.resource().value())
                .setCursor(target.cursor())
                .setSuffix(BytesCodec.wrap(target.suffix()))
                .setGrouped(target.grouped())
                .addAllItems(target.items())
                .build();
    }

    public static DeliveryTarget fromRecord(DeliveryTargetRecord record) {
        return new DeliveryTarget(
                new ResourceId(record.getResource()),
                record.getCursor(),
                BytesCodec.keep(record.getSuffix()),
                record.getGrouped(),
                record.getItemsList());
    }

    public static DeliveryBatchRecord toRecord(DeliveryBatch batch) {
        return DeliveryBatchRecord.newBuilder()
                .setSource(batch.source().value())
                .addAllItems(batch.items().stream().map(JournalCodec::toRecord).toList())
                .addAllTargets(
                        batch.targets().stream().map(JournalCodec::toRecord).toList())
                .build();
    }

    public static DeliveryBatch fromRecord(DeliveryBatchRecord record) {
        return new DeliveryBatch(
                new ResourceId(record.getSource()),
                record.getItemsList().stream().map(JournalCodec::fromRecord).toList(),
                record.getTargetsList().stream().map(JournalCodec::fromRecord).toList());
    }
}
