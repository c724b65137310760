package io.sluice.node.state.queue;

import io.sluice.codegen.GenerateCodec;
import io.sluice.node.command.codec.MessageCodec;
import io.sluice.node.command.codec.QueueValueCodec;
import io.sluice.node.model.expiry.IdleTime;
import io.sluice.node.model.queue.TraceEvent;
import io.sluice.record.v1.FifoEntryRecord;
import io.sluice.record.v1.FifoGroupRecord;
import io.sluice.record.v1.FifoMemoryLogRecord;
import io.sluice.record.v1.FifoMemoryRecord;
import io.sluice.record.v1.FifoNumberRecord;
import io.sluice.record.v1.FifoStateRecord;
import io.sluice.record.v1.HeldRecord;
import io.sluice.record.v1.IdleTimeRecord;
import io.sluice.record.v1.MessageRecord;
import io.sluice.record.v1.MoveRecord;
import io.sluice.record.v1.QueueSettingsRecord;
import io.sluice.record.v1.QueueStateRecord;
import io.sluice.record.v1.ReturnRecord;
import io.sluice.record.v1.RunningMoveRecord;
import io.sluice.record.v1.ScheduleDueRecord;
import io.sluice.record.v1.ScheduleRowRecord;
import io.sluice.record.v1.ScheduleStateRecord;
import io.sluice.record.v1.ScheduledMessageRecord;
import io.sluice.record.v1.SpanRecord;
import io.sluice.record.v1.TenantRecord;
import io.sluice.record.v1.TenantStateRecord;
import io.sluice.record.v1.TraceArrivalRecord;
import io.sluice.record.v1.TraceEventRecord;
import io.sluice.record.v1.TraceLogRecord;
import io.sluice.record.v1.TraceStateRecord;

/** The messages that the rows of queues are stored as. */
@GenerateCodec
interface QueueRowsCodec extends QueueValueCodec {
    MessageCodec<TraceStateRow, TraceStateRecord> traceState();

    MessageCodec<TraceEvent, TraceEventRecord> traceEvent();

    MessageCodec<TraceLogRow, TraceLogRecord> traceLog();

    MessageCodec<TraceArrivalRow, TraceArrivalRecord> traceArrival();

    MessageCodec<QueueSettingsRow, QueueSettingsRecord> queueSettings();

    MessageCodec<QueueStateRow, QueueStateRecord> queueState();

    MessageCodec<MessageRow, MessageRecord> message();

    MessageCodec<MessageStateRow, HeldRecord> messageState();

    MessageCodec<ReturnRow, ReturnRecord> returned();

    MessageCodec<SpanRow, SpanRecord> span();

    MessageCodec<IdleTime, IdleTimeRecord> idleTime();

    MessageCodec<FifoStateRow, FifoStateRecord> fifoState();

    MessageCodec<FifoNumberRow, FifoNumberRecord> fifoNumber();

    MessageCodec<FifoGroupRow, FifoGroupRecord> fifoGroup();

    MessageCodec<FifoEntryRow, FifoEntryRecord> fifoEntry();

    MessageCodec<FifoMemoryRow, FifoMemoryRecord> fifoMemory();

    MessageCodec<FifoMemoryLogRow, FifoMemoryLogRecord> fifoMemoryLog();

    MessageCodec<TenantStateRow, TenantStateRecord> tenantState();

    MessageCodec<TenantRow, TenantRecord> tenant();

    MessageCodec<RedriveRow, io.sluice.record.v1.RedriveRow> redrive();

    MessageCodec<MoveRow, MoveRecord> move();

    MessageCodec<RunningMoveRow, RunningMoveRecord> runningMove();

    MessageCodec<ScheduleStateRow, ScheduleStateRecord> scheduleState();

    MessageCodec<ScheduleRow, ScheduleRowRecord> schedule();

    MessageCodec<ScheduledMessageRow, ScheduledMessageRecord> scheduledMessage();

    MessageCodec<ScheduleDueRow, ScheduleDueRecord> scheduleDue();

    /** Older rows have only the flag. */
    default void writeGoneMillis(RedriveRow row, io.sluice.record.v1.RedriveRow.Builder record) {
        record.setGone(row.goneMillis() != 0).setGoneMillis(row.goneMillis());
    }

    default long readGoneMillis(io.sluice.record.v1.RedriveRow record) {
        return record.getGone() && record.getGoneMillis() == 0 ? 1 : record.getGoneMillis();
    }
}
