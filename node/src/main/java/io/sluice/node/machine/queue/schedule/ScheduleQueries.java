package io.sluice.node.machine.queue.schedule;

import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletReply;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.ScheduleEntry;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.ScheduleRow;
import io.sluice.node.state.queue.ScheduleStateRow;
import io.sluice.node.state.queue.ScheduleTables;
import io.sluice.node.state.queue.ScheduledMessageRow;
import java.util.ArrayList;
import java.util.List;

/** Answers queries about schedules. */
public final class ScheduleQueries {
    /** A schedule with its message. */
    public Reply get(QueueQuery.GetSchedule query, ReadContext context) {
        if (isMissing(query.queue(), context)) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING, "");
        }
        return context.view()
                .get(ScheduleTables.SCHEDULES, new Keys.TextIn(query.queue(), query.id()))
                .<Reply>map(row -> {
                    Bytes payload = context.view()
                            .get(ScheduleTables.MESSAGES, new Keys.InResource(query.queue(), row.number()))
                            .map(ScheduledMessageRow::payload)
                            .orElseThrow();
                    return new QueueReply.Schedules(
                            List.of(entry(query.id(), row, payload)),
                            false,
                            ScheduleStore.state(context.view(), query.queue()).count());
                })
                .orElseGet(() -> new Reply.Rejected(RejectionCode.SCHEDULE_MISSING, query.id()));
    }

    /** A page of schedules in the order of their due times. */
    public Reply list(QueueQuery.ListSchedules query, ReadContext context) {
        if (isMissing(query.queue(), context)) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING, "");
        }
        ScheduleStateRow state = ScheduleStore.state(context.view(), query.queue());
        Keys.Due after = new Keys.Due(query.queue(), query.afterMillis(), query.afterNumber());
        Keys.Due floor = new Keys.Due(query.queue(), state.dueFloorMillis(), 0);
        List<String> ids = new ArrayList<>();
        boolean[] more = {false};
        context.view()
                .scan(
                        ScheduleTables.DUE,
                        after.compareTo(floor) > 0 ? after : floor,
                        new Keys.Due(query.queue(), Long.MAX_VALUE, 0),
                        (key, row) -> {
                            more[0] = ids.size() == query.schedulesMax();
                            if (!more[0] && key.compareTo(after) > 0) {
                                ids.add(row.id());
                            }
                            return !more[0];
                        });
        List<ScheduleEntry> entries = new ArrayList<>(ids.size());
        for (String id : ids) {
            entries.add(entry(id, row(query.queue(), id, context), Bytes.EMPTY));
        }
        return new QueueReply.Schedules(entries, more[0], state.count());
    }

    /** The due schedules from a position on, as many as one entry runs. */
    public Reply due(QueueQuery.DueSchedules query, ReadContext context) {
        ScheduleStateRow state = ScheduleStore.state(context.view(), query.queue());
        List<String> ids = new ArrayList<>();
        Keys.Due from =
                ScheduleStore.scanStart(query.queue(), state.dueFloorMillis(), query.fromMillis(), query.fromNumber());
        if (from.dueMillis() <= context.nowMillis()) {
            context.view()
                    .scan(
                            ScheduleTables.DUE,
                            from,
                            new Keys.Due(query.queue(), context.nowMillis() + 1, 0),
                            (key, row) -> {
                                ids.add(row.id());
                                return ids.size() < Limits.SCHEDULED_PER_TURN_MAX;
                            });
        }
        List<ScheduleEntry> entries = new ArrayList<>();
        for (String id : ids) {
            entries.add(entry(id, row(query.queue(), id, context), Bytes.EMPTY));
        }
        return new QueueReply.Schedules(entries, ids.size() == Limits.SCHEDULED_PER_TURN_MAX, state.count());
    }

    /** When the next schedule of each queue on this tablet is due. */
    public List<TabletReply.PendingWork> scheduled(ReadContext context) {
        List<TabletReply.PendingWork> scheduled = new ArrayList<>();
        context.view()
                .scan(
                        ScheduleTables.STATES,
                        new Keys.OfResource(new ResourceId(0)),
                        new Keys.OfResource(new ResourceId(-1L)),
                        (key, row) -> {
                            if (row.count() > 0) {
                                scheduled.add(new TabletReply.PendingWork(key.resource(), row.dueFloorMillis()));
                            }
                            return true;
                        });
        return scheduled;
    }

    private static boolean isMissing(ResourceId queue, ReadContext context) {
        return context.view()
                .get(QueueTables.SETTINGS, new Keys.OfResource(queue))
                .isEmpty();
    }

    private static ScheduleRow row(ResourceId queue, String id, ReadContext context) {
        return context.view()
                .get(ScheduleTables.SCHEDULES, new Keys.TextIn(queue, id))
                .orElseThrow(() -> new IllegalStateException("a schedule is due and gone: " + id));
    }

    private static ScheduleEntry entry(String id, ScheduleRow row, Bytes payload) {
        return new ScheduleEntry(
                id,
                row.number(),
                row.dueMillis(),
                row.recurrence(),
                row.runs(),
                row.createdMillis(),
                row.sizeBytes(),
                row.groupId(),
                payload,
                row.creator());
    }
}
