package io.sluice.node.state.tablet;

import io.sluice.node.model.Downtimes;
import io.sluice.node.model.Generation;
import io.sluice.node.state.Keys;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import io.sluice.node.state.View;
import java.util.List;

/** The tables that every tablet has. */
public final class TabletTables {
    private static final TabletRowsCodec CODEC = new GeneratedTabletRowsCodec();

    /** Term, index and log time of the last applied entry; one row. */
    public static final Table<Keys.Only, AppliedRow> APPLIED =
            new Table<>(TableId.APPLIED, Keys.ONLY, ProtobufRowCodec.of(CODEC.applied()));

    /** Replies kept for retries, by log index. */
    public static final Table<Keys.OfNumber, RepliesRow> REPLIES =
            new Table<>(TableId.REPLIES, Keys.NUMBER, ProtobufRowCodec.of(CODEC.replies(), RepliesRow::heapBytes));

    /** Outbox channels, by target tablet. */
    public static final Table<Keys.OfNumber, OutboxChannelRow> OUTBOX_CHANNELS =
            new Table<>(TableId.OUTBOX_LANES, Keys.NUMBER, ProtobufRowCodec.of(CODEC.outboxChannel()));

    /** Outbox messages, by target tablet and sequence. */
    public static final Table<Keys.InTablet, OutboxRow> OUTBOX = new Table<>(
            TableId.OUTBOX,
            Keys.IN_TABLET,
            ProtobufRowCodec.of(CODEC.outbox(), row -> 256 + row.message().bytes()));

    /** Progress of receiving outbox messages, by source tablet. */
    public static final Table<Keys.OfNumber, InboxRow> INBOX =
            new Table<>(TableId.INBOX, Keys.NUMBER, ProtobufRowCodec.of(CODEC.inbox()));

    /** Format version of the tablet if it is not the first; at most one row. */
    public static final Table<Keys.Only, FormatRow> FORMAT =
            new Table<>(TableId.FORMAT, Keys.ONLY, ProtobufRowCodec.of(CODEC.format()));

    /** Request ids whose replies were dropped, by the log index that dropped them. */
    public static final Table<Keys.OfNumber, ExecutedRequestsRow> EXECUTED_REQUESTS = new Table<>(
            TableId.EXECUTED_REQUESTS,
            Keys.NUMBER,
            ProtobufRowCodec.of(
                    CODEC.executedRequests(), row -> 64 + 28 * row.hashes().size()));

    /** Those of other tablets, which came with relocated queues, by number. */
    public static final Table<Keys.OfNumber, ExecutedRequestsRow> INHERITED_REQUESTS =
            new Table<>(TableId.INHERITED_REQUESTS, Keys.NUMBER, EXECUTED_REQUESTS.rows());

    public static final List<Table<?, ?>> ALL =
            List.of(APPLIED, REPLIES, OUTBOX_CHANNELS, OUTBOX, INBOX, FORMAT, EXECUTED_REQUESTS, INHERITED_REQUESTS);

    private TabletTables() {}

    public static Downtimes downtimes(View view) {
        return view.get(APPLIED, new Keys.Only()).map(AppliedRow::downtimes).orElse(Downtimes.NONE);
    }

    /** The first outbox sequence and record number of this tablet's generation; 1 unless it was ever abandoned. */
    public static long firstNumber(View view) {
        return Generation.first(Generation.of(
                view.get(APPLIED, new Keys.Only()).map(AppliedRow::index).orElse(0L)));
    }
}
