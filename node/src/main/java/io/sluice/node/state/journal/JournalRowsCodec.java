package io.sluice.node.state.journal;

import io.sluice.node.command.Bytes;
import io.sluice.node.command.JournalBatch;
import io.sluice.node.command.codec.BytesCodec;
import io.sluice.node.command.codec.JournalCodec;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.RowCodec;
import io.sluice.record.v1.CursorRowRecord;
import io.sluice.record.v1.JournalBatchRecord;
import io.sluice.record.v1.JournalRowRecord;

/** Converts the rows of journals to and from protobuf. */
final class JournalRowsCodec {
    static final RowCodec<JournalRow> JOURNAL =
            ProtobufRowCodec.of(JournalRowsCodec::toRecord, bytes -> fromRecord(JournalRowRecord.parseFrom(bytes)));
    static final RowCodec<JournalBatch> JOURNAL_BATCH = ProtobufRowCodec.of(
            JournalCodec::toRecord,
            bytes -> JournalCodec.fromRecord(BytesCodec.parse(JournalBatchRecord.parser(), new Bytes(bytes))),
            row -> 96 + row.records().size());
    static final RowCodec<CursorRow> CURSOR =
            ProtobufRowCodec.of(JournalRowsCodec::toRecord, bytes -> fromRecord(CursorRowRecord.parseFrom(bytes)));

    private JournalRowsCodec() {}

    private static JournalRowRecord toRecord(JournalRow row) {
        return JournalRowRecord.newBuilder()
                .setFirst(row.first())
                .setNext(row.next())
                .setBytes(row.bytes())
                .setOldestMillis(row.oldestMillis())
                .build();
    }

    private static JournalRow fromRecord(JournalRowRecord record) {
        return new JournalRow(record.getFirst(), record.getNext(), record.getBytes(), record.getOldestMillis());
    }

    private static CursorRowRecord toRecord(CursorRow row) {
        return CursorRowRecord.newBuilder().setNext(row.next()).build();
    }

    private static CursorRow fromRecord(CursorRowRecord record) {
        return new CursorRow(record.getNext());
    }
}
