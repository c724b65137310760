package io.sluice.node.state.journal;

import io.sluice.node.command.JournalBatch;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import java.util.List;

/** The tables of journals. */
public final class JournalTables {
    /** By resource and index. */
    public static final Table<Keys.InResource, JournalRow> JOURNALS =
            new Table<>(TableId.JOURNALS, Keys.IN_RESOURCE, JournalRowsCodec.JOURNAL);

    /** By resource, index and last number, so a scan from any number begins with the batch that has it. */
    public static final Table<Keys.InLine, JournalBatch> BATCHES =
            new Table<>(TableId.JOURNAL_BATCHES, Keys.IN_LINE, JournalRowsCodec.JOURNAL_BATCH);

    /** By receiver, owner of the journal and cursor; on the receiver's tablet. */
    public static final Table<Keys.InLine, CursorRow> CURSORS =
            new Table<>(TableId.JOURNAL_CURSORS, Keys.IN_LINE, JournalRowsCodec.CURSOR);

    public static final List<Table<?, ?>> ALL = List.of(JOURNALS, BATCHES, CURSORS);

    private JournalTables() {}
}
