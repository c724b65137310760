package io.sluice.node.machine.queue.fifo;

import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.machine.queue.ledger.ExpiredMessages;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.QueueLevel;
import io.sluice.node.machine.queue.ledger.SizeLimits;
import io.sluice.node.model.Limits;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.FifoGroupRow;
import io.sluice.node.state.queue.FifoTables;
import io.sluice.node.state.queue.QueueTables;

/** Answers queries about a FIFO queue where they differ from those about a standard one. */
public final class FifoQueries {
    private FifoQueries() {}

    /** Messages behind a blocked group count as visible (AWS does the same), and so do those with an expired lease. */
    public static Reply described(FifoLedger ledger, ReadContext context) {
        QueueLedger base = ledger.base();
        long expired = expired(base, context);
        long ripe = ripe(ledger, context);
        ExpiredMessages expiredMessages = ExpiredMessages.of(base, context);
        return new QueueReply.QueueDescribed(
                base.settings().row().name(),
                base.settings().row().attributes(),
                base.settings().row().createdMillis(),
                base.settings().row().modifiedMillis(),
                Math.max(0, base.returned() + expired + ripe - expiredMessages.visible()),
                base.leased() - expired - expiredMessages.inFlight(),
                base.delayed() - ripe - expiredMessages.delayed(),
                oldestMillis(ledger, context.view()),
                base.keys().count(),
                withheld(ledger, context),
                SizeLimits.size(context.view(), base),
                base.waiting());
    }

    /**
     * Visible messages that the owner's limits hold back, including those of parked groups. If more groups are parked
     * than one query reads, only the first ones count.
     */
    private static long withheld(FifoLedger ledger, ReadContext context) {
        QueueLedger base = ledger.base();
        if (ledger.parked == 0 || base.allowance(context.nowMillis()).messages() == 0) {
            return base.withheld(context.nowMillis());
        }
        long[] parked = new long[2];
        context.view()
                .scan(
                        FifoTables.PARKED,
                        new Keys.InResource(base.queue(), 0),
                        new Keys.InResource(base.queue(), -1L),
                        (key, empty) -> {
                            FifoGroupRow row =
                                    context.view().get(FifoTables.GROUPS, key).orElseThrow();
                            // A parked group that is also at one of its limits is already counted in base.throttled().
                            parked[0] += row.wakeMillis() == 0 ? row.fresh() + row.returned() : 0;
                            return ++parked[1] < Limits.GROUPS_LOOKED_AT_MAX;
                        });
        return base.throttled() + parked[0];
    }

    /** Whether a receive would find a message, or may: a message with an expired lease can be behind one in flight. */
    public static Reply peek(FifoLedger ledger, ReadContext context, long firstDueMillis) {
        long nextMillis = Math.min(
                Math.min(firstDueMillis, ledger.ripeMillis()), ledger.base().openMillis());
        return QueueLevel.readiness(ledger.base(), ledger.offered > 0, nextMillis, context.nowMillis());
    }

    private static long expired(QueueLedger base, ReadContext context) {
        long[] count = {0};
        if (base.dueFloorMillis() <= context.nowMillis()) {
            context.view()
                    .scan(
                            QueueTables.DUE,
                            new Keys.Due(base.queue(), base.dueFloorMillis(), 0),
                            new Keys.Due(base.queue(), context.nowMillis() + 1, 0),
                            (key, empty) -> ++count[0] < Limits.SETTLED_PER_ENTRY_MAX);
        }
        return count[0];
    }

    private static long ripe(FifoLedger ledger, ReadContext context) {
        long[] count = {0};
        if (ledger.ripeMillis() <= context.nowMillis()) {
            long delayMillis = ledger.base().settings().delayMillis();
            context.view()
                    .scan(
                            FifoTables.ENTRIES,
                            new Keys.InResource(ledger.queue(), ledger.firstDelayed),
                            new Keys.InResource(ledger.queue(), ledger.base().nextSequence()),
                            (key, row) -> {
                                boolean ripe = row.sentMillis() + delayMillis <= context.nowMillis();
                                count[0] += ripe ? 1 : 0;
                                return ripe && count[0] < Limits.SETTLED_PER_ENTRY_MAX;
                            });
        }
        return count[0];
    }

    /** Send time of the oldest message in any state; 0 when there is none. */
    private static long oldestMillis(FifoLedger ledger, View view) {
        long[] first = {0};
        if (ledger.messages() > 0) {
            view.scan(
                    FifoTables.ENTRIES,
                    new Keys.InResource(ledger.queue(), ledger.oldestFloor),
                    new Keys.InResource(ledger.queue(), ledger.base().nextSequence()),
                    (key, row) -> {
                        first[0] = row.sentMillis();
                        return false;
                    });
        }
        return first[0];
    }
}
