package io.sluice.node.state.queue;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.expiry.IdleTime;
import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.RowCodec;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import java.util.List;

/**
 * Tables of queues. A standard queue has three sequence spaces, each counting from 1:
 * <ul>
 * <li>no high bit: new messages that are visible at once and need no row in {@link #MESSAGE_STATES}
 * <li>{@link #DELAYED_SPACE}: new messages that need one from the start, because they are delayed or have their own
 * TTL, a tenant or a priority; so the cursor over never-received messages has no gaps
 * <li>{@link #ARRIVED_SPACE}: messages that came from other queues
 * </ul>
 */
public final class QueueTables {
    private static final QueueRowsCodec CODEC = new GeneratedQueueRowsCodec();

    /** Start of the sequences of new messages that are delayed or have their own TTL, a tenant or a priority. */
    public static final long DELAYED_SPACE = Long.MIN_VALUE;

    /** Start of the sequences of messages that came from other queues. They expire by their original sent time. */
    public static final long ARRIVED_SPACE = 1L << 62;

    public static final Table<Keys.OfResource, QueueSettingsRow> SETTINGS = new Table<>(
            TableId.QUEUE_SETTINGS,
            Keys.OF_RESOURCE,
            ProtobufRowCodec.of(
                    CODEC.queueSettings(),
                    row -> 128 + ProtobufRowCodec.weight(row.attributes()) + ProtobufRowCodec.weight(row.tags())));

    public static final Table<Keys.OfResource, QueueStateRow> STATES =
            new Table<>(TableId.QUEUE_STATES, Keys.OF_RESOURCE, ProtobufRowCodec.of(CODEC.queueState()));

    public static final Table<Keys.InResource, MessageRow> MESSAGES = new Table<>(
            TableId.QUEUE_MESSAGES,
            Keys.IN_RESOURCE,
            ProtobufRowCodec.of(CODEC.message(), row -> 64 + row.payload().size() + row.weight()));

    /** States of messages in standard queues, by queue and sequence, see {@link MessageStateRow}. */
    public static final Table<Keys.InResource, MessageStateRow> MESSAGE_STATES = new Table<>(
            TableId.QUEUE_HELD,
            Keys.IN_RESOURCE,
            ProtobufRowCodec.of(CODEC.messageState(), row -> 64 + row.history().weight()));

    /** Leased and delayed messages, by queue, due time and sequence. */
    public static final Table<Keys.Due, EmptyRow> DUE = new Table<>(TableId.QUEUE_DUE, Keys.DUE, EmptyRow.CODEC);

    /** Messages that are visible again, by queue and return number. */
    public static final Table<Keys.InResource, ReturnRow> RETURNED =
            new Table<>(TableId.QUEUE_RETURNED, Keys.IN_RESOURCE, ProtobufRowCodec.of(CODEC.returned()));

    /** Sent times of ranges of sequences, by queue and first sequence. */
    public static final Table<Keys.InResource, SpanRow> SPANS =
            new Table<>(TableId.QUEUE_SPANS, Keys.IN_RESOURCE, ProtobufRowCodec.of(CODEC.span()));

    public static final Table<Keys.OfResource, RedriveRow> REDRIVES =
            new Table<>(TableId.QUEUE_REDRIVES, Keys.OF_RESOURCE, ProtobufRowCodec.of(CODEC.redrive()));

    /** Only of queues that expire, or once did; absent for {@link IdleTime#NONE}. */
    public static final Table<Keys.OfResource, IdleTime> IDLE_TIMES =
            new Table<>(TableId.QUEUE_IDLE_TIMES, Keys.OF_RESOURCE, ProtobufRowCodec.of(CODEC.idleTime()));

    /** Message move tasks, including finished ones that are still remembered, by queue and number. */
    public static final Table<Keys.InResource, MoveRow> MOVES = new Table<>(
            TableId.QUEUE_MOVES,
            Keys.IN_RESOURCE,
            ProtobufRowCodec.of(CODEC.move(), row -> 256 + (row.selection().isPresent() ? 1024 : 0)));

    public static final Table<Keys.OfResource, RunningMoveRow> RUNNING_MOVES =
            new Table<>(TableId.QUEUE_RUNNING_MOVES, Keys.OF_RESOURCE, ProtobufRowCodec.of(CODEC.runningMove()));

    /** Messages that came from other queues, by queue, sent time and sequence. */
    public static final Table<Keys.Due, EmptyRow> ARRIVALS =
            new Table<>(TableId.QUEUE_ARRIVALS, Keys.DUE, EmptyRow.CODEC);

    /** Messages with their own TTL, by queue, expiry time and sequence. */
    public static final Table<Keys.Due, EmptyRow> LIFETIMES =
            new Table<>(TableId.QUEUE_LIFETIMES, Keys.DUE, EmptyRow.CODEC);

    /**
     * The counted bytes of 64 neighbouring messages as 32-bit numbers, by queue and first sequence. 0 stands for a
     * message that is gone or has no size, and a row has at least one other number.
     */
    public static final Table<Keys.InResource, Bytes> SIZES =
            new Table<>(TableId.QUEUE_SIZES, Keys.IN_RESOURCE, RowCodec.BYTES);

    public static final List<Table<?, ?>> ALL = List.of(
            SETTINGS,
            STATES,
            MESSAGES,
            MESSAGE_STATES,
            DUE,
            RETURNED,
            SPANS,
            REDRIVES,
            IDLE_TIMES,
            MOVES,
            RUNNING_MOVES,
            ARRIVALS,
            LIFETIMES,
            SIZES);

    private QueueTables() {}

    /** Whether this is the sequence of a message that came from another queue. */
    public static boolean arrived(long sequence) {
        return sequence >= ARRIVED_SPACE;
    }
}
