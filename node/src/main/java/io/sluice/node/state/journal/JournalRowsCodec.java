package io.sluice.node.state.journal;

import io.sluice.codegen.GenerateCodec;
import io.sluice.node.command.codec.MessageCodec;
import io.sluice.node.command.codec.ValueCodec;
import io.sluice.node.model.JournalBatch;
import io.sluice.record.v1.CursorRowRecord;
import io.sluice.record.v1.JournalBatchRecord;
import io.sluice.record.v1.JournalRowRecord;

/** The messages that the rows of journals are stored as. */
@GenerateCodec
interface JournalRowsCodec extends ValueCodec {
    MessageCodec<JournalRow, JournalRowRecord> journal();

    MessageCodec<JournalBatch, JournalBatchRecord> journalBatch();

    MessageCodec<CursorRow, CursorRowRecord> cursor();
}
