package io.sluice.node.state.queue;

import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import java.util.List;

/**
 * Tables that only FIFO queues have. FIFO queues also use the settings, states, messages, due and spans of {@link
 * QueueTables}. All sequences count from 1 in one space: the delay applies to the whole queue and so preserves the
 * order.
 */
public final class FifoTables {
    private static final QueueRowsCodec CODEC = new GeneratedQueueRowsCodec();

    public static final Table<Keys.OfResource, FifoStateRow> STATES =
            new Table<>(TableId.FIFO_STATES, Keys.OF_RESOURCE, ProtobufRowCodec.of(CODEC.fifoState(), row -> 96));

    public static final Table<Keys.TextIn, FifoNumberRow> NAMES = new Table<>(
            TableId.FIFO_NAMES,
            Keys.TEXT_IN,
            ProtobufRowCodec.of(
                    CODEC.fifoNumber(),
                    // The key may contain a name of 128 characters.
                    row -> 160));

    public static final Table<Keys.InResource, FifoGroupRow> GROUPS = new Table<>(
            TableId.FIFO_GROUPS,
            Keys.IN_RESOURCE,
            ProtobufRowCodec.of(CODEC.fifoGroup(), row -> 128 + row.name().length()));

    public static final Table<Keys.InResource, FifoEntryRow> ENTRIES = new Table<>(
            TableId.FIFO_ENTRIES,
            Keys.IN_RESOURCE,
            ProtobufRowCodec.of(CODEC.fifoEntry(), row -> 88 + row.history().weight()));

    /** Leased and returned messages, by queue, {@link #line} and sequence. */
    public static final Table<Keys.InLine, EmptyRow> LINES =
            new Table<>(TableId.FIFO_LINES, Keys.IN_LINE, EmptyRow.CODEC);

    /** Ready message groups, by queue and position. */
    public static final Table<Keys.InResource, FifoNumberRow> READY = new Table<>(
            TableId.FIFO_READY,
            Keys.IN_RESOURCE,
            ProtobufRowCodec.of(
                    CODEC.fifoNumber(),
                    // The key may contain a name of 128 characters.
                    row -> 160));

    /** Deduplication ids and receive attempts, by queue and key. */
    public static final Table<Keys.TextIn, FifoMemoryRow> MEMORY = new Table<>(
            TableId.FIFO_MEMORY,
            Keys.TEXT_IN,
            ProtobufRowCodec.of(
                    CODEC.fifoMemory(),
                    // The key may have 256 characters.
                    row -> 192 + 40 * row.receipts().size()));

    /** Keys of {@link #MEMORY} in order of time, by queue and number. */
    public static final Table<Keys.InResource, FifoMemoryLogRow> MEMORY_LOG = new Table<>(
            TableId.FIFO_MEMORY_LOG,
            Keys.IN_RESOURCE,
            ProtobufRowCodec.of(
                    CODEC.fifoMemoryLog(),
                    // The strings are shared with the rows they refer to while both are in memory.
                    row -> 64 + 16 * row.keys().size()));

    public static final Table<Keys.InResource, EmptyRow> PARKED =
            new Table<>(TableId.FIFO_PARKED, Keys.IN_RESOURCE, EmptyRow.CODEC);

    public static final List<Table<?, ?>> ALL =
            List.of(STATES, NAMES, GROUPS, ENTRIES, LINES, READY, MEMORY, MEMORY_LOG, PARKED);

    private static final int STATE_BITS = 3;

    private FifoTables() {}

    /**
     * Key component for the leased or the returned messages of a group. Messages in other states are not in {@link
     * #LINES}.
     */
    public static long line(long group, FifoEntryRow.State state) {
        return (group << STATE_BITS)
                | (state == FifoEntryRow.State.WAITING ? FifoEntryRow.State.LEASED : state).number();
    }
}
