package io.sluice.node.state.journal;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.state.Keys;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.RowCodec;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import java.util.List;

/** The tables of journals. */
public final class JournalTables {
    private static final JournalRowsCodec CODEC = new GeneratedJournalRowsCodec();

    /** By resource and index. */
    public static final Table<Keys.InResource, JournalRow> JOURNALS =
            new Table<>(TableId.JOURNALS, Keys.IN_RESOURCE, ProtobufRowCodec.of(CODEC.journal()));

    /** By resource, index and last number, so a scan from any number begins with the batch that has it. */
    public static final Table<Keys.InLine, JournalBatch> BATCHES = new Table<>(
            TableId.JOURNAL_BATCHES,
            Keys.IN_LINE,
            ProtobufRowCodec.of(CODEC.journalBatch(), row -> 96 + row.records().size()));

    /** The records of the larger batches of shards, under the keys of their batches. Commands never read them. */
    public static final Table<Keys.InLine, Bytes> PAYLOADS =
            new Table<>(TableId.SHARD_PAYLOADS, Keys.IN_LINE, RowCodec.BYTES);

    /** By receiver, owner of the journal and cursor; on the receiver's tablet. */
    public static final Table<Keys.InLine, CursorRow> CURSORS =
            new Table<>(TableId.JOURNAL_CURSORS, Keys.IN_LINE, ProtobufRowCodec.of(CODEC.cursor()));

    public static final List<Table<?, ?>> ALL = List.of(JOURNALS, BATCHES, PAYLOADS, CURSORS);

    private JournalTables() {}
}
