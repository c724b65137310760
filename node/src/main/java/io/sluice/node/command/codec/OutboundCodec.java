package io.sluice.node.command.codec;

import io.sluice.node.command.AccountEntry;
import io.sluice.node.command.AttemptOutcome;
import io.sluice.node.command.AttemptReport;
import io.sluice.node.command.DeliveryAttempt;
import io.sluice.node.command.DeliveryKind;
import io.sluice.node.command.OutboundDelivery;
import io.sluice.record.v1.AccountEntryRecord;
import io.sluice.record.v1.AttemptReportRecord;
import io.sluice.record.v1.DeliveryAttemptRecord;
import io.sluice.record.v1.OutboundDeliveryRecord;

/** Converts deliveries to outside endpoints, and the settings of accounts, to and from their records. */
public final class OutboundCodec {
    private OutboundCodec() {}

    public static OutboundDeliveryRecord toRecord(OutboundDelivery delivery) {
        return OutboundDeliveryRecord.newBuilder()
                .setNumber(delivery.number())
                .setKind(delivery.kind().number())
                .setDueMillis(delivery.dueMillis())
                .setAttempts(delivery.attempts())
                .setBytes(delivery.bytes())
                .build();
    }

    public static OutboundDelivery fromRecord(OutboundDeliveryRecord record) {
        return new OutboundDelivery(
                record.getNumber(),
                DeliveryKind.of(record.getKind()),
                record.getDueMillis(),
                record.getAttempts(),
                record.getBytes());
    }

    public static DeliveryAttemptRecord toRecord(DeliveryAttempt attempt) {
        return DeliveryAttemptRecord.newBuilder()
                .setMessageId(attempt.messageId())
                .setAttempt(attempt.attempt())
                .setMillis(attempt.millis())
                .setDurationMillis(attempt.durationMillis())
                .setOutcome(attempt.outcome().number())
                .setStatus(attempt.status())
                .setAnswer(attempt.answer())
                .build();
    }

    public static DeliveryAttempt fromRecord(DeliveryAttemptRecord record) {
        return new DeliveryAttempt(
                record.getMessageId(),
                record.getAttempt(),
                record.getMillis(),
                record.getDurationMillis(),
                AttemptOutcome.of(record.getOutcome()),
                record.getStatus(),
                record.getAnswer());
    }

    public static AttemptReportRecord toRecord(AttemptReport report) {
        return AttemptReportRecord.newBuilder()
                .setSubscription(report.subscription())
                .setNumber(report.number())
                .setDueMillis(report.dueMillis())
                .setRetryMillis(report.retryMillis())
                .setAttempt(toRecord(report.attempt()))
                .build();
    }

    public static AttemptReport fromRecord(AttemptReportRecord record) {
        return new AttemptReport(
                record.getSubscription(),
                record.getNumber(),
                record.getDueMillis(),
                record.getRetryMillis(),
                fromRecord(record.getAttempt()));
    }

    public static AccountEntryRecord toRecord(AccountEntry entry) {
        return AccountEntryRecord.newBuilder()
                .setKey(entry.key())
                .addAllAttributes(NamedValuesCodec.toRecords(entry.attributes()))
                .build();
    }

    public static AccountEntry fromRecord(AccountEntryRecord record) {
        return new AccountEntry(record.getKey(), NamedValuesCodec.fromRecords(record.getAttributesList()));
    }
}
