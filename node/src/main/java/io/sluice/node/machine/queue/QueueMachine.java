package io.sluice.node.machine.queue;

import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.ScheduleCommand;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.Effect;
import io.sluice.node.machine.KindRules;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.machine.queue.fifo.FifoLedger;
import io.sluice.node.machine.queue.fifo.FifoQueue;
import io.sluice.node.machine.queue.fifo.FifoRules;
import io.sluice.node.machine.queue.fifo.GroupChanges;
import io.sluice.node.machine.queue.ledger.LeaseChange;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.SendKeys;
import io.sluice.node.machine.queue.ledger.SizeLimits;
import io.sluice.node.machine.queue.move.Moves;
import io.sluice.node.machine.queue.schedule.ScheduleQueries;
import io.sluice.node.machine.queue.schedule.ScheduleRules;
import io.sluice.node.machine.queue.standard.Deliveries;
import io.sluice.node.machine.queue.standard.StandardSends;
import io.sluice.node.machine.queue.standard.TenantChanges;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.Output;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.ThrottleReason;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.FifoTables;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.ScheduleTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The rules of queues, as in Amazon SQS. Those of standard queues are here; {@link FifoRules} has the rules that differ
 * for FIFO queues.
 */
public final class QueueMachine implements KindRules {
    private final ScheduleRules schedules = new ScheduleRules();
    private final QueueQueries queries;

    public QueueMachine(PayloadFilter.Maker filters) {
        this.queries = new QueueQueries(filters);
    }

    @Override
    public Optional<Reply> apply(Command command, ApplyContext context) {
        if (command instanceof QueueCommand own) {
            return Optional.of(run(own, context));
        }
        return command instanceof ScheduleCommand own ? Optional.of(schedules.apply(own, context)) : Optional.empty();
    }

    @Override
    public Optional<Reply> query(Query query, ReadContext context) {
        return query instanceof QueueQuery own ? Optional.of(queries.answer(own, context)) : Optional.empty();
    }

    private Reply run(QueueCommand command, ApplyContext context) {
        return switch (command) {
            case QueueCommand.ReportUnreadable report -> reportUnreadable(report, context);
            case QueueCommand.Create create -> QueueCreation.create(create, context);
            case QueueCommand.Configure configure -> QueueCreation.configure(configure, context);
            case QueueCommand.Send send -> send(send, context);
            case QueueCommand.Receive receive -> receive(receive, context);
            case QueueCommand.Delete delete -> DeleteRules.delete(delete, context);
            case QueueCommand.DeleteAndSend delete -> DeleteRules.deleteAndSend(delete, context);
            case QueueCommand.ChangeVisibility change -> VisibilityRules.change(change, context);
            case QueueCommand.Purge purge -> QueueRemoval.purge(purge, context);
            case QueueCommand.Use use -> QueueExpiry.use(use.queue(), context);
            case QueueCommand.NoteIdle note -> QueueExpiry.noteIdle(note, context);
            case QueueCommand.Expire expire -> QueueExpiry.expire(expire, context);
            case QueueCommand.StartMove start -> MoveRules.start(start, context);
            case QueueCommand.MoveSelected move -> MoveRules.picked(move, context);
            case QueueCommand.ContinueMove move ->
                MoveRules.goOn(move.queue(), context).orElse(Reply.Done.DONE);
            case QueueCommand.CancelMove cancel -> MoveRules.cancel(cancel, context);
            case QueueCommand.ChangeGroups change -> changeGroups(change, context);
            case QueueCommand.SetDelivery set -> setDelivery(set, context);
            case QueueCommand.Tag tag -> SettingsEdits.tag(tag, context);
            case QueueCommand.Untag untag -> SettingsEdits.untag(untag, context);
            case QueueCommand.ReplacePolicy replace -> SettingsEdits.replacePolicy(replace, context);
        };
    }

    private Reply send(QueueCommand.Send command, ApplyContext context) {
        return QueueRuleRunner.run(command, context, fifo -> FifoRules.send(command, fifo, context), (ledger, held) -> {
            Optional<Reply> refusal = SizeLimits.refusal(command, ledger, context, message -> false);
            if (refusal.isPresent()) {
                return refusal.get();
            }
            StandardSends sends = new StandardSends(ledger, held, context);
            SendKeys keys = new SendKeys(ledger, context);
            List<Reply> replies = new ArrayList<>(command.messages().size());
            for (Outgoing message : command.messages()) {
                replies.add(keys.once(message.key(), () -> sends.send(message)));
            }
            keys.save();
            return new QueueReply.Sent(replies);
        });
    }

    private Reply receive(QueueCommand.Receive command, ApplyContext context) {
        return QueueRuleRunner.run(
                command, context, fifo -> FifoRules.receive(command, fifo, context), (ledger, held) -> {
                    boolean freshEnough = QueueRuleRunner.expire(ledger, held, context);
                    // Deliver nothing while messages past their retention may be left.
                    return freshEnough
                            ? new Deliveries(ledger, held, context).receive(command)
                            : new QueueReply.Received(List.of(), ThrottleReason.EXPIRING);
                });
    }

    private Reply reportUnreadable(QueueCommand.ReportUnreadable command, ApplyContext context) {
        return QueueRuleRunner.run(
                command, context, fifo -> FifoRules.parkAt(command.receipts(), fifo), (ledger, held) -> {
                    for (Receipt receipt : command.receipts()) {
                        held.find(receipt.sequence())
                                .filter(row -> held.leases(receipt))
                                .ifPresent(row -> held.extend(
                                        receipt.sequence(),
                                        row,
                                        new LeaseChange(row.dueMillis(), row.history(), command.reason())));
                    }
                    return Reply.Done.DONE;
                });
    }

    private Reply changeGroups(QueueCommand.ChangeGroups command, ApplyContext context) {
        return QueueRuleRunner.run(
                command,
                context,
                fifo -> GroupChanges.make(command.change(), fifo, context),
                (ledger, held) -> TenantChanges.make(command.change(), ledger, context));
    }

    private Reply setDelivery(QueueCommand.SetDelivery command, ApplyContext context) {
        return QueueRuleRunner.run(
                command,
                context,
                fifo -> DeliveryRules.set(command, fifo.ledger().base(), fifo.groups()::review, context.nowMillis()),
                (ledger, held) -> DeliveryRules.set(
                        command, ledger, () -> TenantChanges.review(ledger, context.tx()), context.nowMillis()));
    }

    @Override
    public boolean deliver(ResourceId resource, List<DeliveryItem> items, ApplyContext context) {
        return IncomingMessages.delivered(resource, items, context);
    }

    @Override
    public boolean accept(Output output, String from, ApplyContext context) {
        return IncomingMessages.output(output, from, context);
    }

    @Override
    public boolean isFull(ResourceId resource, ApplyContext context) {
        return QueueLedger.of(context, resource)
                .flatMap(ledger -> SizeLimits.refusal(ledger, context))
                .isPresent();
    }

    @Override
    public void drop(ResourceId resource, ApplyContext context) {
        QueueRemoval.drop(resource, context);
    }

    @Override
    public void resume(ResourceId resource, ApplyContext context) {
        Tx tx = context.tx();
        QueueLedger.of(tx, resource).ifPresent(ledger -> {
            context.level(FifoLedger.levelOf(tx, ledger, context.nowMillis()));
            QueueExpiry.report(ledger, tx, context::idle);
        });
        Moves.running(tx, resource)
                .flatMap(number -> Moves.get(tx, resource, number))
                .ifPresent(move -> context.moving(resource, Moves.nextMillis(move)));
        tx.get(ScheduleTables.STATES, new Keys.OfResource(resource))
                .ifPresent(schedules -> context.scheduled(resource, schedules.dueFloorMillis()));
    }

    @Override
    public void sweep(ResourceId resource, ApplyContext context) {
        Function<FifoQueue, Reply> inFifo = fifo -> {
            FifoRules.settle(fifo);
            forgetKeys(fifo.ledger().base(), context);
            return Reply.Done.DONE;
        };
        QueueRuleRunner.run(resource, context, inFifo, (ledger, held) -> {
            QueueRuleRunner.expire(ledger, held, context);
            held.settle();
            if (ledger.settings().row().attributes().containsKey(QueueAttribute.SWEEPS_DEAD_LETTERS)) {
                new Deliveries(ledger, held, context).collectDeadLetters();
            }
            forgetKeys(ledger, context);
            return Reply.Done.DONE;
        });
    }

    private static void forgetKeys(QueueLedger ledger, ApplyContext context) {
        new SendKeys(ledger, context).forget(Limits.SETTLED_PER_ENTRY_MAX);
    }

    /** Once a lease has ended, another consumer may have the message, or may get it at any moment. */
    @Override
    public boolean isOutdated(Command command, Reply kept, ApplyContext context) {
        return context.moment().format() >= Format.RETRIES_AFTER_LEASES
                && command instanceof QueueCommand.Receive receive
                && kept instanceof QueueReply.Received received
                && received.receipts().stream().anyMatch(receipt -> hasLostLease(receive.queue(), receipt, context));
    }

    /** Whether the message is still in its queue, but no longer leased under this receipt. */
    private static boolean hasLostLease(ResourceId queue, Receipt receipt, ApplyContext context) {
        var key = new Keys.InResource(queue, receipt.sequence());
        Tx tx = context.tx();
        return tx.get(QueueTables.MESSAGE_STATES, key)
                .map(row -> !row.isLeased(receipt.lease(), context.nowMillis()))
                .or(() ->
                        tx.get(FifoTables.ENTRIES, key).map(row -> !row.isLeased(receipt.lease(), context.nowMillis())))
                .orElse(false);
    }

    @Override
    public Reply fill(View view, Command command, Reply reply) {
        return command instanceof QueueCommand.Receive receive && reply instanceof QueueReply.Received received
                ? LeasedPayloads.fill(view, receive, received)
                : reply;
    }

    @Override
    public void hints(ReadContext context, Consumer<Effect> consumer) {
        View view = context.view();

        view.scan(QueueTables.SETTINGS, Keys.OfResource.FIRST, Keys.OfResource.END, (key, row) -> {
            QueueLedger.of(view, key.resource()).ifPresent(ledger -> {
                consumer.accept(FifoLedger.levelOf(view, ledger, context.nowMillis()));
                QueueExpiry.report(ledger, view, consumer);
            });
            return true;
        });
        queries.moving(context).forEach(move -> consumer.accept(new Effect.Moving(move.resource(), move.nextMillis())));
        new ScheduleQueries()
                .scheduled(context)
                .forEach(due -> consumer.accept(new Effect.Scheduled(due.resource(), due.nextMillis())));
    }
}
