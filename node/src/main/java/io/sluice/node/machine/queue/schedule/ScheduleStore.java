package io.sluice.node.machine.queue.schedule;

import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.ledger.StoredMessages;
import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.ScheduleDueRow;
import io.sluice.node.state.queue.ScheduleRow;
import io.sluice.node.state.queue.ScheduleStateRow;
import io.sluice.node.state.queue.ScheduleTables;
import io.sluice.node.state.queue.ScheduledMessageRow;
import io.sluice.node.state.queue.StoredSize;
import java.util.Optional;

/** The schedules of one queue during one command: keeps rows, due index and counters consistent. */
public final class ScheduleStore {
    private final ResourceId queue;
    private final Tx tx;
    private long nextNumber;
    private long count;
    private long dueFloorMillis;
    private StoredSize size;
    private long firstSized;

    private ScheduleStore(ResourceId queue, Tx tx, ScheduleStateRow row) {
        this.queue = queue;
        this.tx = tx;
        nextNumber = row.nextNumber();
        count = row.count();
        dueFloorMillis = row.dueFloorMillis();
        size = row.size();
        firstSized = row.firstSized();
    }

    static ScheduleStore of(ResourceId queue, Tx tx) {
        return new ScheduleStore(queue, tx, state(tx, queue));
    }

    static ScheduleStateRow state(View view, ResourceId queue) {
        return view.get(ScheduleTables.STATES, new Keys.OfResource(queue)).orElse(ScheduleStateRow.EMPTY);
    }

    /** Where a scan of due times begins: at a position, but not below their lower bound. */
    static Keys.Due scanStart(ResourceId queue, long floorMillis, long fromMillis, long fromNumber) {
        return fromMillis < floorMillis
                ? new Keys.Due(queue, floorMillis, 0)
                : new Keys.Due(queue, fromMillis, fromNumber);
    }

    /** Removes all schedules of a deleted queue. */
    public static void drop(ResourceId queue, ApplyContext context) {
        Keys.OfResource key = new Keys.OfResource(queue);
        if (context.tx().get(ScheduleTables.STATES, key).isEmpty()) {
            return;
        }
        ResourceId next = new ResourceId(queue.value() + 1);
        context.tx().deleteRange(ScheduleTables.SCHEDULES, new Keys.TextIn(queue, ""), new Keys.TextIn(next, ""));
        context.tx().deleteRange(ScheduleTables.MESSAGES, new Keys.InResource(queue, 0), new Keys.InResource(next, 0));
        context.tx().deleteRange(ScheduleTables.DUE, new Keys.Due(queue, 0, 0), new Keys.Due(next, 0, 0));
        context.tx().delete(ScheduleTables.STATES, key);
        context.scheduled(queue, Long.MAX_VALUE);
    }

    long count() {
        return count;
    }

    /** Lower bound of all due times; {@link Long#MAX_VALUE} when there is no schedule. */
    long dueFloorMillis() {
        return dueFloorMillis;
    }

    /** Raises the lower bound of due times; {@link #left} lowers it again for schedules that were not processed. */
    void passed(long floorMillis) {
        dueFloorMillis = floorMillis;
    }

    /** Lowers the lower bound of due times for a schedule that is due then. */
    void left(long dueMillis) {
        dueFloorMillis = Math.min(dueFloorMillis, dueMillis);
    }

    Optional<ScheduleRow> get(String id) {
        return tx.get(ScheduleTables.SCHEDULES, new Keys.TextIn(queue, id));
    }

    ScheduledMessageRow message(ScheduleRow row) {
        return tx.get(ScheduleTables.MESSAGES, new Keys.InResource(queue, row.number()))
                .orElseThrow(() -> new IllegalStateException("a schedule has nothing to send: " + row.number()));
    }

    long nextNumber() {
        return nextNumber;
    }

    /** Adds a schedule, whose number must be {@link #nextNumber}. */
    void add(String id, ScheduleRow row, ScheduledMessageRow message, int format) {
        if (firstSized == 0 && format >= Format.QUOTAS) {
            firstSized = nextNumber;
        }
        nextNumber++;
        count(row, 1);
        tx.insert(ScheduleTables.MESSAGES, new Keys.InResource(queue, row.number()), message);
        put(id, row);
    }

    /** Changes the due time of a schedule. */
    void move(String id, ScheduleRow from, ScheduleRow to) {
        tx.delete(ScheduleTables.DUE, due(from));
        put(id, to);
    }

    void remove(String id, ScheduleRow row) {
        count(row, -1);
        tx.delete(ScheduleTables.DUE, due(row));
        tx.delete(ScheduleTables.SCHEDULES, new Keys.TextIn(queue, id));
        tx.delete(ScheduleTables.MESSAGES, new Keys.InResource(queue, row.number()));
    }

    /** Stores the counters and reports when the next schedule is due. */
    void close(ApplyContext context) {
        tx.put(
                ScheduleTables.STATES,
                new Keys.OfResource(queue),
                new ScheduleStateRow(
                        nextNumber, count, count == 0 ? Long.MAX_VALUE : dueFloorMillis, size, firstSized));
        context.scheduled(queue, count == 0 ? Long.MAX_VALUE : dueFloorMillis);
    }

    private void count(ScheduleRow row, int change) {
        count += change;
        if (firstSized != 0 && row.number() >= firstSized) {
            long bytes = StoredMessages.countedBytes(row.sizeBytes());
            size = new StoredSize(size.messages() + change, size.bytes() + change * bytes);
        }
    }

    private void put(String id, ScheduleRow row) {
        tx.put(ScheduleTables.SCHEDULES, new Keys.TextIn(queue, id), row);
        tx.put(ScheduleTables.DUE, due(row), new ScheduleDueRow(id));
        left(row.dueMillis());
    }

    private Keys.Due due(ScheduleRow row) {
        return new Keys.Due(queue, row.dueMillis(), row.number());
    }
}
