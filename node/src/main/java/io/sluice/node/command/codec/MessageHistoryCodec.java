package io.sluice.node.command.codec;

import io.sluice.node.command.DeadLetterInfo;
import io.sluice.node.command.MessageHistory;
import io.sluice.node.command.ReceiveFailure;
import io.sluice.record.v1.AttemptRecord;
import io.sluice.record.v1.DeathRecord;
import io.sluice.record.v1.LifeRecord;
import java.util.ArrayList;
import java.util.List;

/** Encodes message histories and dead-letter information. */
public final class MessageHistoryCodec {
    private MessageHistoryCodec() {}

    public static LifeRecord toRecord(MessageHistory history) {
        return LifeRecord.newBuilder()
                .setEndMillis(history.endMillis())
                .setHolder(history.holder())
                .addAllFailed(toRecords(history.failed()))
                .build();
    }

    public static MessageHistory fromRecord(LifeRecord record) {
        return new MessageHistory(record.getEndMillis(), record.getHolder(), fromRecords(record.getFailedList()));
    }

    static DeathRecord toRecord(DeadLetterInfo deadLetter) {
        return DeathRecord.newBuilder()
                .setCause(deadLetter.cause().number())
                .setMillis(deadLetter.millis())
                .addAllFailed(toRecords(deadLetter.failed()))
                .build();
    }

    static DeadLetterInfo fromRecord(DeathRecord record) {
        return new DeadLetterInfo(
                DeadLetterInfo.Cause.of(record.getCause()), record.getMillis(), fromRecords(record.getFailedList()));
    }

    static List<AttemptRecord> toRecords(List<ReceiveFailure> failures) {
        List<AttemptRecord> records = new ArrayList<>(failures.size());
        for (ReceiveFailure failure : failures) {
            records.add(AttemptRecord.newBuilder()
                    .setReceive(failure.receive())
                    .setReceivedMillis(failure.receivedMillis())
                    .setEndedMillis(failure.endedMillis())
                    .setConsumer(failure.consumer())
                    .setReason(failure.reason())
                    .build());
        }
        return records;
    }

    static List<ReceiveFailure> fromRecords(List<AttemptRecord> records) {
        List<ReceiveFailure> failures = new ArrayList<>(records.size());
        for (AttemptRecord record : records) {
            failures.add(new ReceiveFailure(
                    record.getReceive(),
                    record.getReceivedMillis(),
                    record.getEndedMillis(),
                    record.getConsumer(),
                    record.getReason()));
        }
        return failures;
    }
}
