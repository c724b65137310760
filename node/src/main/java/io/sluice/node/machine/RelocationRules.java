package io.sluice.node.machine;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletReply;
import io.sluice.node.machine.part.ReplyWindow;
import io.sluice.node.machine.relocation.ChangeRecorder;
import io.sluice.node.machine.relocation.CopiedTables;
import io.sluice.node.machine.relocation.CopyScan;
import io.sluice.node.model.Format;
import io.sluice.node.model.Invariant;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.RowChange;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.state.Keys;
import io.sluice.node.state.TableId;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.tablet.CopyRow;
import io.sluice.node.state.tablet.RelocationRow;
import io.sluice.node.state.tablet.RelocationRow.Stage;
import io.sluice.node.state.tablet.RelocationTables;
import io.sluice.node.state.tablet.ResidenceRow;
import io.sluice.node.state.tablet.TabletTables;
import java.util.List;
import java.util.Optional;

/**
 * What the source and the target of a relocation do (ADR 0041).
 *
 * <p>Invariants. At most one tablet serves the queue: the source stops for good before it sends the last part, unless
 * the target refuses that. The target opens with exactly the rows with which the source stopped, because it refuses a
 * gap. The source deletes its rows only after the target has opened.
 */
final class RelocationRules implements OutboxRules {
    /** The source gives up when so much waits for a target that takes nothing. */
    private static final long WAITING_BYTES_MAX = 64 << 20;

    /** Each attempt that fails has held calls up. */
    private static final int REOPENINGS_MAX = 5;

    private static final Keys.Only ONLY = new Keys.Only();

    private final List<KindRules> kinds;
    private final ReplyWindow window;

    RelocationRules(List<KindRules> kinds, ReplyWindow window) {
        this.kinds = kinds;
        this.window = window;
    }

    Reply begin(TabletCommand.Relocate command, ApplyContext context) {
        Tx tx = context.tx();
        if (supersedes(command.number(), command.resource(), context)
                && CopiedTables.hasQueue(tx, command.resource())) {
            RelocationTables.putLast(
                    tx, new RelocationRow(command.number(), command.resource(), Stage.COPYING, 0, 0, ""));
            tx.put(
                    RelocationTables.COPY,
                    ONLY,
                    new CopyRow(command.target(), CopyRow.Scan.FIRST, CopyRow.Backlog.NONE, List.of(), List.of(), 0));
        }
        return status(tx, command.number(), command.resource(), context.nowMillis());
    }

    Reply stop(TabletCommand.StopRelocation command, ApplyContext context) {
        stop(command.number(), command.resource(), context);
        return status(context.tx(), command.number(), command.resource(), context.nowMillis());
    }

    /**
     * The catalog may end a relocation while its source is down, so that offer can still be open. Its rows are then no
     * queue, and a later relocation has not ended here: this tablet has not noted it, and a repeat would begin it.
     */
    static Reply status(View view, long number, ResourceId queue, long nowMillis) {
        Optional<RelocationRow> offer = RelocationTables.last(view).filter(last -> last.stage() == Stage.OFFERED);
        boolean present = CopiedTables.hasQueue(view, queue)
                && offer.filter(open -> open.resource().equals(queue)).isEmpty();
        if (offer.filter(open -> open.number() < number).isPresent()) {
            return new TabletReply.RelocationStatus(
                    true, present, false, 0, "waits for an earlier hand-over", nowMillis);
        }
        Optional<RelocationRow> row = RelocationTables.last(view).filter(last -> last.number() == number);
        Optional<CopyRow> copy = row.flatMap(any -> view.get(RelocationTables.COPY, ONLY));
        return new TabletReply.RelocationStatus(
                row.filter(last -> last.stage() != Stage.ENDED).isPresent(),
                present,
                view.get(RelocationTables.RESIDENCES, new Keys.OfResource(queue))
                        .filter(residence -> residence.relocation() == number
                                && residence.leftFor().isPresent())
                        .isPresent(),
                copy.map(progress -> progress.scan().copiedBytes()).orElse(0L),
                copy.map(progress -> activity(view, row.orElseThrow(), progress))
                        .orElseGet(() -> row.map(RelocationRow::reason).orElse("")),
                nowMillis);
    }

    /** @param recorder of the relocation that was running when the entry began */
    void endEntry(Optional<ChangeRecorder> recorder, ApplyContext context) {
        context.tx().get(RelocationTables.COPY, ONLY).ifPresent(copy -> {
            RelocationRow row = RelocationTables.last(context.tx()).orElseThrow();
            Optional<ChangeRecorder> recorded = recorder.filter(one -> one.relocation() == row.number());
            if (row.stage() == Stage.OFFERED) {
                Invariant.check(recorded.orElseThrow().changes().isEmpty(), "an offered queue does not change");
            } else if (!CopiedTables.hasQueue(context.tx(), row.resource())) {
                cancel(row, "the queue was deleted", context);
            } else if (copy.backlog().waitingBytes() > WAITING_BYTES_MAX) {
                cancel(row, copy.target() + " has stopped taking the queue's changes", context);
            } else if (copy.reopenings() >= REOPENINGS_MAX) {
                cancel(
                        row,
                        "the hand-over to " + copy.target() + " took too long " + REOPENINGS_MAX + " times",
                        context);
            } else {
                new CopyStep(context, row, copy).take(recorded);
            }
        });
    }

    @Override
    public boolean arrive(OutboxMessage message, TabletId from, ApplyContext context) {
        if (context.moment().format() < Format.RELOCATIONS) {
            return false;
        }
        if (message instanceof OutboxMessage.DiscardCopy discard) {
            stop(discard.relocation(), discard.resource(), context);
            return true;
        }
        return message instanceof OutboxMessage.CopyPart part && take(part, from, context);
    }

    /** The offer is refused, but the queue has gone on without its source: to a tablet, or to none if it is deleted. */
    @Override
    public void redirected(OutboxMessage message, TabletCommand.Replacement replacement, ApplyContext context) {
        if (message instanceof OutboxMessage.CopyPart part) {
            Optional<TabletId> holder = Optional.of(replacement.tablet()).filter(one -> !one.equals(TabletId.CATALOG));
            sourceOf(part, context.tx()).ifPresent(row -> leave(row, holder, context));
        }
    }

    @Override
    public void settled(OutboxMessage message, boolean refused, ApplyContext context) {
        if (!(message instanceof OutboxMessage.CopyPart part)) {
            return;
        }
        Tx tx = context.tx();
        sourceOf(part, tx).ifPresent(row -> {
            CopyRow copy = tx.get(RelocationTables.COPY, ONLY).orElseThrow();
            if (refused) {
                cancel(
                        row,
                        copy.target() + " has refused the copy: it was abandoned, or its log time is behind",
                        context);
            } else if (part.last()) {
                leave(row, Optional.of(copy.target()), context);
            } else {
                tx.put(
                        RelocationTables.COPY,
                        ONLY,
                        copy.with(copy.backlog().settled(part.bytes(), context.nowMillis())));
            }
        });
    }

    private static Optional<RelocationRow> sourceOf(OutboxMessage.CopyPart part, View view) {
        return RelocationTables.last(view).filter(row -> row.number() == part.relocation() && row.isSource());
    }

    private boolean take(OutboxMessage.CopyPart part, TabletId from, ApplyContext context) {
        Tx tx = context.tx();
        boolean expected = supersedes(part.relocation(), part.resource(), context)
                ? part.number() == 0 && !CopiedTables.hasQueue(tx, part.resource())
                : RelocationTables.last(tx).orElseThrow().equals(receiving(part, part.number()));
        if (!expected || !isReadyFor(part, context)) {
            stop(part.relocation(), part.resource(), context);
            return false;
        }
        part.changes().forEach(change -> apply(change, tx));
        if (part.last()) {
            RelocationTables.putLast(tx, RelocationRow.ended(part.relocation(), part.resource(), ""));
            tx.put(
                    RelocationTables.RESIDENCES,
                    new Keys.OfResource(part.resource()),
                    new ResidenceRow(part.relocation(), Optional.empty()));
            tx.put(
                    RelocationTables.HAND_OVERS,
                    new Keys.OfNumber(from.value()),
                    part.sent().index());
            kinds.forEach(kind -> kind.resume(part.resource(), context));
        } else {
            RelocationTables.putLast(tx, receiving(part, part.number() + 1));
        }
        return true;
    }

    private boolean isReadyFor(OutboxMessage.CopyPart part, ApplyContext context) {
        long aheadMillisMax = part.last() ? 0 : Relocation.LOG_TIME_DIFFERENCE_MILLIS_MAX;
        return part.sent().format() <= context.moment().format()
                && part.sent().millis() <= context.nowMillis() + aheadMillisMax
                && window.canInherit();
    }

    private static RelocationRow receiving(OutboxMessage.CopyPart part, long parts) {
        return new RelocationRow(part.relocation(), part.resource(), Stage.RECEIVING, parts, 0, "");
    }

    private void apply(RowChange change, Tx tx) {
        if (change.table() == TableId.REPLIES.number()) {
            TabletTables.REPLIES.rows().decode(change.value().array()).replies().forEach(window::inherit);
        } else if (change.table() == TableId.INHERITED_REQUESTS.number()) {
            window.inherit(
                    tx,
                    TabletTables.INHERITED_REQUESTS.rows().decode(change.value().array()));
        } else {
            CopiedTables.apply(tx, change);
        }
    }

    /**
     * Whether a relocation is later than any that this tablet knows. It is then recorded as ended, and a copy from an
     * earlier one is discarded: the catalog begins a relocation only after the one before has ended on its source.
     */
    private boolean supersedes(long number, ResourceId queue, ApplyContext context) {
        Optional<RelocationRow> last = RelocationTables.last(context.tx());
        if (last.filter(row -> row.number() >= number || row.stage() == Stage.OFFERED)
                .isPresent()) {
            return false;
        }
        last.ifPresent(row -> end(row, context));
        RelocationTables.putLast(context.tx(), RelocationRow.ended(number, queue, ""));
        return true;
    }

    private void stop(long number, ResourceId queue, ApplyContext context) {
        if (!supersedes(number, queue, context)) {
            RelocationTables.last(context.tx())
                    .filter(row -> row.number() == number)
                    .ifPresent(row -> end(row, context));
        }
    }

    private void end(RelocationRow row, ApplyContext context) {
        switch (row.stage()) {
            case COPYING, CLOSED -> cancel(row, "", context);
            case RECEIVING -> {
                CopiedTables.drop(context.tx(), row.resource());
                RelocationTables.putLast(context.tx(), RelocationRow.ended(row.number(), row.resource(), ""));
            }
            case OFFERED, ENDED -> {
                // Only the target's answer ends an offer.
            }
        }
    }

    private void cancel(RelocationRow row, String reason, ApplyContext context) {
        TabletId target =
                context.tx().get(RelocationTables.COPY, ONLY).orElseThrow().target();
        context.send(target, new OutboxMessage.DiscardCopy(row.number(), row.resource()));
        endSource(row, reason, context.tx());
        kinds.forEach(kind -> kind.resume(row.resource(), context));
    }

    private static void leave(RelocationRow row, Optional<TabletId> holder, ApplyContext context) {
        CopiedTables.drop(context.tx(), row.resource());
        context.tx()
                .put(
                        RelocationTables.RESIDENCES,
                        new Keys.OfResource(row.resource()),
                        new ResidenceRow(row.number(), holder));
        endSource(row, "", context.tx());
        context.gone(row.resource());
    }

    private static void endSource(RelocationRow row, String reason, Tx tx) {
        tx.delete(RelocationTables.COPY, ONLY);
        RelocationTables.putLast(tx, RelocationRow.ended(row.number(), row.resource(), reason));
    }

    private static String activity(View view, RelocationRow row, CopyRow copy) {
        if (row.stage() != Stage.COPYING) {
            return "handing the queue over";
        }
        if (CopyScan.awaitsOldReplies(view, copy.scan())) {
            return "waits up to two minutes, for retries of calls from before the upgrade";
        }
        return CopyStep.unsettled(view, copy.awaited()).stream()
                .filter(mark -> !mark.to().equals(copy.target()))
                .findFirst()
                .map(mark -> "waits until " + mark.to() + " has taken the messages that are on their way to it")
                .orElse("copying");
    }
}
