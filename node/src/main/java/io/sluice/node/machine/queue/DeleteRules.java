package io.sluice.node.machine.queue;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.fifo.FifoRules;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.Traces;
import io.sluice.node.machine.queue.standard.HeldMessages;
import io.sluice.node.machine.relocation.Routes;
import io.sluice.node.model.Format;
import io.sluice.node.model.Output;
import io.sluice.node.model.Residence;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.Deletion;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.MessageStateRow;
import io.sluice.node.state.queue.QueueTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Deletes received messages, with or without outputs. */
final class DeleteRules {
    private static final Reply GONE = new Reply.Rejected(RejectionCode.MESSAGE_GONE);

    private DeleteRules() {}

    /** A receipt that deletes nothing succeeds too. */
    static Reply delete(QueueCommand.Delete command, ApplyContext context) {
        return withDeleter(command, command.strict(), context, deleter -> {
            List<Reply> replies = new ArrayList<>(command.receipts().size());
            for (Receipt receipt : command.receipts()) {
                Reply reply = deleter.apply(receipt);
                replies.add(reply.equals(GONE) ? Reply.Done.DONE : reply);
            }
            return new QueueReply.Settled(replies);
        });
    }

    /** Only the one deletion that removes a message sends outputs, and in the same entry (ADR 0042). */
    static Reply deleteAndSend(QueueCommand.DeleteAndSend command, ApplyContext context) {
        List<Output> outputs = new ArrayList<>();
        Reply reply = withDeleter(command, command.strict(), context, deleter -> {
            List<Reply> replies = new ArrayList<>(command.deletions().size());
            for (Deletion deletion : command.deletions()) {
                Reply one = refusal(command.queue(), deletion, context.tx())
                        .orElseGet(() -> deleter.apply(deletion.receipt()));
                if (one.equals(Reply.Done.DONE)) {
                    outputs.addAll(deletion.outputs());
                }
                replies.add(one);
            }
            return replies.size() == 1 && replies.getFirst() instanceof Reply.Rejected only
                    ? only
                    : new QueueReply.Settled(replies);
        });
        // Only now, because a target may be this queue, and two ledgers of one queue must never be open.
        if (!outputs.isEmpty()) {
            send(command.queue(), outputs, context);
        }
        return reply;
    }

    private static Optional<Reply> refusal(ResourceId queue, Deletion deletion, View view) {
        if (!deletion.refusal().isEmpty()) {
            return Optional.of(new Reply.Rejected(RejectionCode.OUTPUT_REFUSED, deletion.refusal()));
        }
        for (Output output : deletion.outputs()) {
            Output.Target target = output.target();
            if (Routes.isFull(view, queue, target.resource(), target.tablet())) {
                return Optional.of(new Reply.Rejected(RejectionCode.OUTBOX_FULL, target.name()));
            }
        }
        return Optional.empty();
    }

    private static void send(ResourceId queue, List<Output> outputs, ApplyContext context) {
        String name = context.tx()
                .get(QueueTables.SETTINGS, new Keys.OfResource(queue))
                .orElseThrow()
                .name();
        for (Output output : outputs) {
            context.deliver(
                    output.target().tablet(), new OutboxMessage.OfOutput(queue, name, output, Residence.UNKNOWN));
        }
    }

    /** Runs a rule with a function that deletes one message. That returns a rejection unless it has removed it. */
    private static Reply withDeleter(
            QueueCommand command,
            boolean strict,
            ApplyContext context,
            Function<Function<Receipt, Reply>, Reply> rule) {
        return QueueRuleRunner.run(
                command,
                context,
                fifo -> rule.apply(receipt -> FifoRules.delete(receipt, strict, fifo)),
                (ledger, held) -> rule.apply(receipt -> delete(receipt, strict, ledger, held, context)));
    }

    /** In a standard queue any receipt deletes its message, even after the lease has expired: the work was done. */
    private static Reply delete(
            Receipt receipt, boolean strict, QueueLedger ledger, HeldMessages held, ApplyContext context) {
        if (strict && !held.leases(receipt)) {
            return new Reply.Rejected(RejectionCode.LEASE_LOST);
        }
        Optional<MessageStateRow> found = held.find(receipt.sequence())
                .filter(row -> row.leases() == receipt.lease()
                        || (context.moment().format() >= Format.ANY_RECEIPT_DELETES
                                && receipt.lease() > 0
                                && receipt.lease() < row.leases()));
        if (found.isEmpty()) {
            return GONE;
        }
        held.remove(receipt.sequence(), found.get());
        Traces.deleted(receipt, ledger, context);
        return Reply.Done.DONE;
    }
}
