package io.sluice.node.machine;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.machine.part.Outbox;
import io.sluice.node.machine.relocation.ChangeRecorder;
import io.sluice.node.machine.relocation.CopiedTables;
import io.sluice.node.machine.relocation.CopyScan;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RowChange;
import io.sluice.node.model.TabletId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.tablet.CopyRow;
import io.sluice.node.state.tablet.RelocationRow;
import io.sluice.node.state.tablet.RelocationTables;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the source of a relocation does at the end of each entry: it sends the entry's changes, and takes the next step
 * if the outbox has delivered what that step awaits. So the settled parts drive the copy, and no duty is needed.
 */
final class CopyStep {
    /** Calls wait for so long at most, unless the target makes progress or has been offered the queue. */
    private static final long HELD_MILLIS_MAX = 2_000;

    /** Calls wait while the debt is larger, or a flooded queue would outrun its copy. */
    private static final long DEBT_BYTES_MAX = 2 << 20;

    /** More debt is forgiven, so that calls never wait long. The queue closes only with less than this to deliver. */
    private static final long BEHIND_BYTES_MAX = 2 * DEBT_BYTES_MAX;

    private final ApplyContext context;
    private final RelocationRow before;
    private final TabletId target;
    private final SortedMap<TabletId, CopyRow.Mark> sent = new TreeMap<>();
    private final long settledMillis;
    private List<CopyRow.Mark> awaited;
    private CopyRow.Scan scan;
    private RelocationRow.Stage stage;
    private long heldUntilMillis;
    private long parts;
    private int reopenings;
    private long waitingBytes;
    private long debtBytes;

    CopyStep(ApplyContext context, RelocationRow row, CopyRow copy) {
        this.context = context;
        before = row;
        target = copy.target();
        copy.sent().forEach(this::mark);
        awaited = copy.awaited();
        scan = copy.scan();
        stage = row.stage();
        heldUntilMillis = row.heldUntilMillis();
        parts = row.parts();
        reopenings = copy.reopenings();
        waitingBytes = copy.backlog().waitingBytes();
        debtBytes = copy.backlog().debtBytes();
        settledMillis = copy.backlog().settledMillis();
    }

    /** The marks that the outbox has not settled yet. */
    static List<CopyRow.Mark> unsettled(View view, Collection<CopyRow.Mark> marks) {
        return marks.stream()
                .filter(mark -> !Outbox.isSettled(view, mark.to(), mark.sequence()))
                .toList();
    }

    /** @param recorded absent in the entry that begins the relocation */
    void take(Optional<ChangeRecorder> recorded) {
        recorded.ifPresentOrElse(this::sendChanges, this::markAllChannels);
        if (stage == RelocationRow.Stage.CLOSED && context.nowMillis() >= heldUntilMillis) {
            reopen();
        } else if (stage == RelocationRow.Stage.COPYING
                && unsettled(context.tx(), awaited).isEmpty()) {
            scanOrClose();
        }
        if (stage == RelocationRow.Stage.CLOSED
                && unsettled(context.tx(), sent.values()).isEmpty()) {
            offer();
        }
        // Once all rows are scanned, the target lacks only what waits in the outbox.
        debtBytes = CopyScan.hasReachedReplies(scan) ? Math.min(debtBytes, waitingBytes) : debtBytes;
        if (stage == RelocationRow.Stage.COPYING) {
            heldUntilMillis = debtBytes > DEBT_BYTES_MAX ? settledMillis + HELD_MILLIS_MAX : 0;
        }
        store();
    }

    private void sendChanges(ChangeRecorder recorder) {
        recorder.sent().forEach(this::mark);
        List<RowChange> changes = recorder.changes();
        // What is written while the target takes nothing is not held against later calls.
        if (context.nowMillis() < settledMillis + HELD_MILLIS_MAX) {
            long written = recorder.unscannedBytes()
                    + changes.stream().mapToLong(RowChange::bytes).sum();
            debtBytes = Math.min(debtBytes + written, BEHIND_BYTES_MAX);
        }
        if (!changes.isEmpty()) {
            send(changes);
        }
    }

    /** Any message that waits at the beginning may come from the queue. */
    private void markAllChannels() {
        Outbox.destinations(context.tx()).forEach(to -> mark(lastMark(to)));
    }

    /** The next attempt waits for what has held this one up. */
    private void reopen() {
        reopenings++;
        stage = RelocationRow.Stage.COPYING;
        awaited = List.copyOf(sent.values());
    }

    private void scanOrClose() {
        if (CopyScan.hasEnded(scan)) {
            closeIfCaughtUp();
        } else if (!CopyScan.awaitsOldReplies(context.tx(), scan)) {
            CopyScan step = new CopyScan(
                    context.tx(), before.resource(), scan, context.moment().index());
            // Even an empty part is sent, because its settlement starts the next step.
            send(step.changes());
            scan = step.position();
            awaited = CopyScan.hasEnded(scan) ? List.copyOf(sent.values()) : List.of(lastMark(target));
        }
    }

    /** The empty part shows that the target still answers. An offer to one that does not could not be taken back. */
    private void closeIfCaughtUp() {
        if (waitingBytes <= BEHIND_BYTES_MAX) {
            stage = RelocationRow.Stage.CLOSED;
            heldUntilMillis = context.nowMillis() + HELD_MILLIS_MAX;
            send(List.of());
        }
    }

    /** The target has all other rows, and no message can come back to the queue any more. */
    private void offer() {
        sendPart(CopiedTables.heads(context.tx(), before.resource()), true);
        stage = RelocationRow.Stage.OFFERED;
        heldUntilMillis = Long.MAX_VALUE;
        context.gone(before.resource());
    }

    private void send(List<RowChange> changes) {
        int first = 0;
        int bytes = 0;
        for (int i = 0; i < changes.size(); i++) {
            if (i > first && bytes + changes.get(i).bytes() > Limits.OUTBOX_BATCH_BYTES_MAX) {
                sendPart(changes.subList(first, i), false);
                first = i;
                bytes = 0;
            }
            bytes += changes.get(i).bytes();
        }
        sendPart(changes.subList(first, changes.size()), false);
    }

    private void sendPart(List<RowChange> changes, boolean last) {
        var part = new OutboxMessage.CopyPart(
                before.number(), before.resource(), parts++, context.moment(), changes, last);
        context.send(target, part);
        waitingBytes += part.bytes();
        mark(lastMark(target));
    }

    private CopyRow.Mark lastMark(TabletId to) {
        return new CopyRow.Mark(to, Outbox.lastSequence(context.tx(), to));
    }

    private void mark(CopyRow.Mark mark) {
        sent.put(mark.to(), mark);
    }

    private void store() {
        RelocationTables.putLast(
                context.tx(), new RelocationRow(before.number(), before.resource(), stage, parts, heldUntilMillis, ""));
        var backlog = new CopyRow.Backlog(waitingBytes, debtBytes, settledMillis);
        context.tx()
                .put(
                        RelocationTables.COPY,
                        new Keys.Only(),
                        new CopyRow(target, scan, backlog, List.copyOf(sent.values()), awaited, reopenings));
    }
}
