package io.sluice.node.state.queue;

import io.sluice.node.state.Keys;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import java.util.List;

/**
 * Tables of schedules. The message that a schedule sends has its own row, so that recurring runs and listings do not
 * touch it.
 */
public final class ScheduleTables {
    private static final QueueRowsCodec CODEC = new GeneratedQueueRowsCodec();

    /** Counters by queue; no row if the queue never had a schedule. */
    public static final Table<Keys.OfResource, ScheduleStateRow> STATES =
            new Table<>(TableId.SCHEDULE_STATES, Keys.OF_RESOURCE, ProtobufRowCodec.of(CODEC.scheduleState()));

    public static final Table<Keys.TextIn, ScheduleRow> SCHEDULES = new Table<>(
            TableId.SCHEDULES,
            Keys.TEXT_IN,
            ProtobufRowCodec.of(CODEC.schedule(), row -> 192 + row.groupId().length()));

    /** Messages to send, by queue and schedule number. */
    public static final Table<Keys.InResource, ScheduledMessageRow> MESSAGES = new Table<>(
            TableId.SCHEDULED_MESSAGES,
            Keys.IN_RESOURCE,
            ProtobufRowCodec.of(
                    CODEC.scheduledMessage(), row -> 64 + row.payload().size()));

    /** Schedule ids, by queue, due time and number. */
    public static final Table<Keys.Due, ScheduleDueRow> DUE =
            new Table<>(TableId.SCHEDULES_DUE, Keys.DUE, ProtobufRowCodec.of(CODEC.scheduleDue()));

    public static final List<Table<?, ?>> ALL = List.of(STATES, SCHEDULES, MESSAGES, DUE);

    private ScheduleTables() {}
}
