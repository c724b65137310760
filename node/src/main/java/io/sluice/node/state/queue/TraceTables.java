package io.sluice.node.state.queue;

import io.sluice.node.model.queue.TraceEvent;
import io.sluice.node.state.Keys;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import java.util.List;

/** Tables of message traces. Queues without tracing have no rows here. */
public final class TraceTables {
    private static final QueueRowsCodec CODEC = new GeneratedQueueRowsCodec();

    /** Sequence for events that concern all messages of a queue at once. No message has it. */
    public static final long EVERY_MESSAGE = 0;

    /** Range of event numbers by queue; no row if nothing was ever traced. */
    public static final Table<Keys.OfResource, TraceStateRow> STATES =
            new Table<>(TableId.TRACE_STATES, Keys.OF_RESOURCE, ProtobufRowCodec.of(CODEC.traceState()));

    /** Events by queue, message sequence and event number. */
    public static final Table<Keys.InLine, TraceEvent> EVENTS = new Table<>(
            TableId.TRACES,
            Keys.IN_LINE,
            ProtobufRowCodec.of(CODEC.traceEvent(), row -> 64 + row.who().length()));

    /** Events in order of time, by queue and event number. */
    public static final Table<Keys.InResource, TraceLogRow> LOG =
            new Table<>(TableId.TRACE_LOG, Keys.IN_RESOURCE, ProtobufRowCodec.of(CODEC.traceLog()));

    /** Messages that came from other queues, by queue and {@link #identity}. */
    public static final Table<Keys.TextIn, TraceArrivalRow> ARRIVALS =
            new Table<>(TableId.TRACE_ARRIVALS, Keys.TEXT_IN, ProtobufRowCodec.of(CODEC.traceArrival()));

    public static final List<Table<?, ?>> ALL = List.of(STATES, EVENTS, LOG, ARRIVALS);

    private TraceTables() {}

    /** Identifies a message by the queue it was sent to and its sequence there. */
    public static String identity(long queue, long sequence) {
        return Long.toHexString(queue) + "." + Long.toHexString(sequence);
    }
}
