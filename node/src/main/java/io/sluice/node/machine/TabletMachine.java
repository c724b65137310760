package io.sluice.node.machine;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.machine.part.ReplyWindow;
import io.sluice.node.machine.relocation.ChangeRecorder;
import io.sluice.node.machine.relocation.CopiedTables;
import io.sluice.node.machine.relocation.Residences;
import io.sluice.node.machine.work.CountingTx;
import io.sluice.node.model.Format;
import io.sluice.node.model.Moment;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.tablet.AppliedRow;
import io.sluice.node.state.tablet.RelocationRow;
import io.sluice.node.state.tablet.RelocationTables;
import io.sluice.node.state.tablet.RepliesRow;
import io.sluice.node.state.tablet.TabletTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Applies the entries of one tablet: keeps log time from going back, answers retries from the reply window, and passes
 * each command to the rules of its kind.
 */
public final class TabletMachine implements Machine {
    private final List<KindRules> kinds;
    private final TabletRules tablet;
    private final ReplyWindow window = new ReplyWindow();
    private final RelocationRules relocation;
    private final AppliedRow nothing;
    private volatile int format;
    private volatile Optional<RelocationRow> lastRelocation = Optional.empty();

    /**
     * Combines the rules of every kind. {@code kinds} and {@code addressees} are asked in the given order.
     *
     * @param firstFormat format in force on a tablet without rows; equal on all replicas
     */
    public TabletMachine(List<KindRules> kinds, List<OutboxRules> addressees, int firstFormat) {

        this.kinds = List.copyOf(kinds);
        this.relocation = new RelocationRules(this.kinds, window);
        this.tablet = new TabletRules(this.kinds, addressees, relocation);
        this.nothing = new AppliedRow(0, 0, 0, firstFormat);
        this.format = firstFormat;
    }

    @Override
    public void open(View view) {
        format = row(view).format();
        lastRelocation = RelocationTables.last(view);
        window.open(view);
    }

    @Override
    public Applied applied(View view) {
        AppliedRow row = row(view);
        Format.requireKnown(row.format());
        return new Applied(row.term(), row.index(), row.millis());
    }

    @Override
    public ApplyResult apply(Tx rows, long term, long index, Entry entry) {
        CountingTx counted = new CountingTx(rows);
        Optional<ChangeRecorder> recorder = ChangeRecorder.of(counted);
        Tx tx = recorder.isPresent() ? recorder.get() : counted;
        AppliedRow before = row(tx);
        long millis = Math.max(before.millis(), entry.stampMillis());
        ApplyContext context =
                new ApplyContext(new Moment(index, millis, before.format()), before.downtimes(), tx, tablet::arrive);

        List<Reply> replies = new ArrayList<>(entry.items().size());
        window.begin(index, millis);
        for (Entry.Item item : entry.items()) {
            replies.add(answer(item, context));
        }
        window.end(tx, before.format());
        relocation.endEntry(recorder, context);
        tx.put(
                TabletTables.APPLIED,
                new Keys.Only(),
                new AppliedRow(term, index, millis, context.nextFormat(), context.nextDowntimes()));
        format = context.nextFormat();
        lastRelocation = RelocationTables.last(tx);
        return new ApplyResult(replies, context.effects(), counted.work());
    }

    @Override
    public void skip(Tx tx, long term, long index) {
        AppliedRow before = row(tx);
        tx.put(
                TabletTables.APPLIED,
                new Keys.Only(),
                new AppliedRow(term, index, before.millis(), before.format(), before.downtimes()));
    }

    @Override
    public Reply fill(View view, Command command, Reply reply) {
        Reply filled = reply;
        for (KindRules kind : kinds) {
            filled = kind.fill(view, command, filled);
        }
        return filled;
    }

    @Override
    public Reply query(View view, Query query, long clockMillis) {
        return scan(view, query, clockMillis, () -> true);
    }

    @Override
    public Reply scan(View view, Query query, long clockMillis, BooleanSupplier goesOn) {
        ReadContext context =
                new ReadContext(view, Math.max(clockMillis, row(view).millis()), goesOn);
        Optional<Reply> elsewhere = Residences.refusal(view, query);
        if (elsewhere.isPresent()) {
            return elsewhere.get();
        }
        if (query instanceof TabletQuery own) {
            return tablet.answer(own, context);
        }
        for (KindRules kind : kinds) {
            Optional<Reply> reply = kind.query(query, context);
            if (reply.isPresent()) {
                return reply.get();
            }
        }
        throw new IllegalStateException("no rule for " + query.getClass());
    }

    @Override
    public boolean answered(RequestId requestId) {
        return window.knows(requestId);
    }

    @Override
    public boolean mustWait(Command command, long clockMillis) {
        return lastRelocation
                .filter(last -> Residences.mustWait(last, command, clockMillis))
                .isPresent();
    }

    @Override
    public int format() {
        return format;
    }

    @Override
    public void hints(View view, long clockMillis, Consumer<Effect> consumer) {
        tablet.hints(new ReadContext(view, Math.max(clockMillis, row(view).millis())), consumer);
    }

    private Reply answer(Entry.Item item, ApplyContext context) {
        Optional<Reply> elsewhere = Residences.refusal(context.tx(), item.command(), context.nowMillis());
        if (elsewhere.isPresent()) {
            // The leader may ask for a sweep, a move or a schedule because it missed that the queue has left.
            item.command()
                    .addressee()
                    .filter(queue -> !CopiedTables.hasQueue(context.tx(), queue))
                    .ifPresent(context::gone);
            return elsewhere.get();
        }
        RequestId requestId = item.requestId();
        if (requestId.equals(RequestId.NONE)) {
            return run(item.command(), context);
        }
        Optional<Reply> first = window.find(context.tx(), requestId);
        if (first.isPresent() && !isOutdated(first.get(), item, context) && !wasUndone(first.get(), item, context)) {
            return first.get();
        }
        Reply reply = window.refusal(requestId).orElseGet(() -> run(item.command(), context));
        if (first.isEmpty() && reply.isKept()) {
            keep(requestId, reply, item.command(), context);
        }
        return reply;
    }

    private boolean isOutdated(Reply first, Entry.Item item, ApplyContext context) {
        return kinds.stream().anyMatch(kind -> kind.isOutdated(item.command(), first, context));
    }

    /**
     * Whether the messages of the first answer were returned to their queue because that answer reached nobody. If not,
     * this claims the request id of the undo: the retry gets the messages, and a later undo does nothing.
     */
    private boolean wasUndone(Reply first, Entry.Item item, ApplyContext context) {
        if (!first.isUndoable() || context.moment().format() < Format.RETRIES_AFTER_UNDO) {
            return false;
        }
        Optional<Reply> undone = window.find(context.tx(), item.requestId().undo());
        if (undone.isEmpty()) {
            keep(item.requestId().undo(), Reply.Done.DONE, item.command(), context);
        }
        return undone.isPresent() && !undone.get().equals(Reply.Done.DONE);
    }

    private void keep(RequestId requestId, Reply reply, Command command, ApplyContext context) {
        Optional<ResourceId> addressee =
                context.moment().format() >= Format.RELOCATIONS ? command.addressee() : Optional.empty();
        window.keep(new RepliesRow.Kept(requestId, reply, addressee));
    }

    private Reply run(Command command, ApplyContext context) {
        if (command instanceof TabletCommand own) {
            return tablet.run(own, context);
        }
        for (KindRules kind : kinds) {
            Optional<Reply> reply = kind.apply(command, context);
            if (reply.isPresent()) {
                return reply.get();
            }
        }
        throw new IllegalStateException("no rule for " + command.getClass());
    }

    private AppliedRow row(View view) {
        return view.get(TabletTables.APPLIED, new Keys.Only()).orElse(nothing);
    }
}
