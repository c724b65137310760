package io.sluice.node.machine.queue;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletReply;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.machine.queue.browse.BrowseScan;
import io.sluice.node.machine.queue.fifo.FifoLedger;
import io.sluice.node.machine.queue.fifo.FifoQueries;
import io.sluice.node.machine.queue.fifo.GroupQueries;
import io.sluice.node.machine.queue.ledger.ExpiredMessages;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.QueueLevel;
import io.sluice.node.machine.queue.ledger.SizeLimits;
import io.sluice.node.machine.queue.ledger.Traces;
import io.sluice.node.machine.queue.move.Moves;
import io.sluice.node.machine.queue.schedule.ScheduleQueries;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.QueueCount;
import io.sluice.node.model.queue.browse.MoveEntry;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.MessageStateRow;
import io.sluice.node.state.queue.MoveRow;
import io.sluice.node.state.queue.QueueStateRow;
import io.sluice.node.state.queue.QueueTables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;

/** Answers queries about queues. */
public final class QueueQueries {
    private final ScheduleQueries schedules = new ScheduleQueries();
    private final PayloadFilter.Maker filters;

    public QueueQueries(PayloadFilter.Maker filters) {
        this.filters = filters;
    }

    Reply answer(QueueQuery query, ReadContext context) {
        return switch (query) {
            case QueueQuery.CountMessages count -> countMessages(count, context);
            case QueueQuery.DescribeQueue describe -> describeQueue(describe, context);
            case QueueQuery.Peek peek -> peek(peek, context);
            case QueueQuery.ReadLeased read ->
                LeasedPayloads.read(context.view(), read.queue(), new QueueReply.Received(read.messages()));
            case QueueQuery.ListMoves list -> listMoves(list, context);
            case QueueQuery.DescribeDelivery describe -> DeliveryRules.describe(describe, context);
            case QueueQuery.ListGroups list -> GroupQueries.list(list, context);
            case QueueQuery.ListTags list -> listTags(list, context);
            case QueueQuery.GetSchedule get -> schedules.get(get, context);
            case QueueQuery.ListSchedules list -> schedules.list(list, context);
            case QueueQuery.DueSchedules due -> schedules.due(due, context);
            case QueueQuery.Trace trace -> Traces.query(trace, context);
            case QueueQuery.Browse browse -> browse(browse, context);
            case QueueQuery.CountDeadLetters count -> counts(count, context);
        };
    }

    /** Returns messages of a queue without receiving them. */
    private Reply browse(QueueQuery.Browse query, ReadContext context) {
        return BrowseScan.answer(query, context, filters);
    }

    /** Counts dead letters by reason and source queue. */
    private Reply counts(QueueQuery.CountDeadLetters query, ReadContext context) {
        return BrowseScan.count(query, context, filters);
    }

    /**
     * Attributes and counters; messages whose lease or delay is over count as visible, even if no command has processed
     * them. Of a larger number only the first count, until the sweeps have caught up.
     */
    private Reply describeQueue(QueueQuery.DescribeQueue query, ReadContext context) {
        return QueueLedger.of(context.view(), query.queue())
                .map(ledger -> ledger.settings().isFifo()
                        ? FifoQueries.described(FifoLedger.of(context.view(), ledger), context)
                        : described(ledger, context))
                .orElseGet(() -> new Reply.Rejected(RejectionCode.RESOURCE_MISSING, ""));
    }

    /** Whether a receive would find a message. */
    private Reply peek(QueueQuery.Peek query, ReadContext context) {
        return QueueLedger.of(context.view(), query.resource())
                .<Reply>map(ledger -> {
                    long due = firstDue(ledger, context.view());
                    if (ledger.settings().isFifo()) {
                        return FifoQueries.peek(FifoLedger.of(context.view(), ledger), context, due);
                    }
                    return QueueLevel.readiness(
                            ledger, ledger.available() > 0, Math.min(due, ledger.openMillis()), context.nowMillis());
                })
                .orElseGet(() -> new QueueReply.Readiness(false, false, Long.MAX_VALUE, 0));
    }

    /** The stored moves out of a queue, newest first. */
    private Reply listMoves(QueueQuery.ListMoves query, ReadContext context) {
        if (QueueLedger.of(context.view(), query.queue()).isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING, "");
        }
        List<MoveEntry> moves = new ArrayList<>();
        Moves.kept(context.view(), query.queue())
                .forEach((number, row) -> moves.add(
                        0,
                        new MoveEntry(
                                number,
                                row.state(),
                                row.destination()
                                        .map(QueueCommand.Destination::name)
                                        .orElse(""),
                                row.perSecond(),
                                row.startedMillis(),
                                row.toMove(),
                                row.moved(),
                                row.failure(),
                                row.selection(),
                                row.terms().creator(),
                                row.state().isUnderWay() ? row.progress().sources() : List.of(),
                                row.terms().discards())));
        return new QueueReply.Moves(moves);
    }

    /** The running moves on this tablet. */
    public List<TabletReply.PendingWork> moving(ReadContext context) {
        List<TabletReply.PendingWork> moving = new ArrayList<>();
        context.view()
                .scan(
                        QueueTables.RUNNING_MOVES,
                        new Keys.OfResource(new ResourceId(0)),
                        new Keys.OfResource(new ResourceId(-1L)),
                        (key, running) -> {
                            MoveRow row = Moves.get(context.view(), key.resource(), running.number())
                                    .orElseThrow();
                            moving.add(new TabletReply.PendingWork(key.resource(), Moves.nextMillis(row)));
                            return true;
                        });
        return moving;
    }

    private Reply listTags(QueueQuery.ListTags query, ReadContext context) {
        return context.view()
                .get(QueueTables.SETTINGS, new Keys.OfResource(query.queue()))
                .<Reply>map(row -> new Reply.Tags(row.tags()))
                .orElseGet(() -> new Reply.Rejected(RejectionCode.RESOURCE_MISSING, ""));
    }

    private Reply countMessages(QueueQuery.CountMessages query, ReadContext context) {
        List<QueueCount> counts = new ArrayList<>();
        context.view()
                .scan(
                        QueueTables.STATES,
                        new Keys.OfResource(new ResourceId(query.after() + 1)),
                        new Keys.OfResource(new ResourceId(Long.MAX_VALUE)),
                        (key, row) -> {
                            long added = added(row) - added(QueueStateRow.EMPTY);
                            // Unused queues are listed too, or a page could take a scan of them all.
                            long stored = added == 0
                                    ? 0
                                    : QueueLedger.of(context.view(), key.resource())
                                            .map(ledger -> ledger.visible() + ledger.leased() + ledger.delayed())
                                            .orElse(0L);
                            counts.add(new QueueCount(key.resource(), added, stored));
                            return counts.size() < query.countMax();
                        });
        return new QueueReply.Counted(counts);
    }

    private static long added(QueueStateRow row) {
        return row.nextSequence() + row.nextDelayed() + row.arrivals().next();
    }

    private static Reply described(QueueLedger ledger, ReadContext context) {
        long[] unsettled = new long[2];
        if (ledger.dueFloorMillis() <= context.nowMillis()) {
            context.view()
                    .scan(
                            QueueTables.DUE,
                            new Keys.Due(ledger.queue(), ledger.dueFloorMillis(), 0),
                            new Keys.Due(ledger.queue(), context.nowMillis() + 1, 0),
                            (key, empty) -> {
                                boolean delayed = context.view()
                                        .get(
                                                QueueTables.MESSAGE_STATES,
                                                new Keys.InResource(ledger.queue(), key.number()))
                                        .map(row -> row.state() == MessageStateRow.State.DELAYED)
                                        .orElseThrow();
                                unsettled[delayed ? 1 : 0]++;
                                return unsettled[0] + unsettled[1] < Limits.SETTLED_PER_ENTRY_MAX;
                            });
        }
        ExpiredMessages expired = ExpiredMessages.of(ledger, context);
        return new QueueReply.QueueDescribed(
                ledger.settings().row().name(),
                ledger.settings().row().attributes(),
                ledger.settings().row().createdMillis(),
                ledger.settings().row().modifiedMillis(),
                Math.max(0, ledger.visible() + unsettled[0] + unsettled[1] - expired.visible()),
                ledger.leased() - unsettled[0] - expired.inFlight(),
                ledger.delayed() - unsettled[1] - expired.delayed(),
                oldestMillis(ledger, context.view()),
                ledger.keys().count(),
                ledger.withheld(context.nowMillis()),
                SizeLimits.size(context.view(), ledger),
                0);
    }

    private static long firstDue(QueueLedger ledger, View view) {
        if (ledger.dueFloorMillis() == Long.MAX_VALUE) {
            return Long.MAX_VALUE;
        }
        long[] first = {Long.MAX_VALUE};
        view.scan(
                QueueTables.DUE,
                new Keys.Due(ledger.queue(), ledger.dueFloorMillis(), 0),
                new Keys.Due(ledger.queue(), Long.MAX_VALUE, -1L),
                (key, empty) -> {
                    first[0] = key.dueMillis();
                    return false;
                });
        return first[0];
    }

    /** Send time of the oldest message in any state; 0 when there is none. */
    private static long oldestMillis(QueueLedger ledger, View view) {
        long prompt = firstSent(ledger, view, 1, ledger.cursor(), ledger.nextSequence() > ledger.cursor());
        // Everything before the first retention span has expired; starting there avoids its tombstones.
        long lateFirst = ledger.late().first() == 0
                ? QueueTables.DELAYED_SPACE
                : ledger.late().first();
        long late = firstSent(ledger, view, lateFirst, -1L, false);
        BinaryOperator<Long> earlier = (one, other) -> one == 0 ? other : other == 0 ? one : Math.min(one, other);
        return earlier.apply(earlier.apply(prompt, late), firstArrivedMillis(ledger, view));
    }

    private static long firstArrivedMillis(QueueLedger ledger, View view) {
        long[] first = {0};
        if (ledger.arrivalsCount() > 0) {
            view.scan(
                    QueueTables.ARRIVALS,
                    new Keys.Due(ledger.queue(), ledger.arrivalsFloorMillis(), 0),
                    new Keys.Due(ledger.queue(), Long.MAX_VALUE, -1L),
                    (key, empty) -> {
                        first[0] = key.dueMillis();
                        return false;
                    });
        }
        return first[0];
    }

    private static long firstSent(QueueLedger ledger, View view, long from, long to, boolean freshAtEnd) {
        long[] first = {freshAtEnd ? to : 0};
        ResourceId queue = ledger.queue();
        view.scan(
                QueueTables.MESSAGE_STATES,
                new Keys.InResource(queue, from),
                new Keys.InResource(queue, to),
                (key, row) -> {
                    first[0] = key.number();
                    return false;
                });
        return first[0] == 0
                ? 0
                : view.get(QueueTables.MESSAGES, new Keys.InResource(queue, first[0]))
                        .map(row -> row.sentMillis())
                        .orElse(0L);
    }
}
