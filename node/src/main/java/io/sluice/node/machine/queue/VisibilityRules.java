package io.sluice.node.machine.queue;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.fifo.FifoQueue;
import io.sluice.node.machine.queue.fifo.FifoRules;
import io.sluice.node.machine.queue.ledger.LeaseChange;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.standard.Deliveries;
import io.sluice.node.machine.queue.standard.HeldMessages;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.VisibilityPurpose;
import io.sluice.node.state.queue.MessageStateRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Extends, releases and rejects received messages. */
final class VisibilityRules {
    private VisibilityRules() {}

    static Reply change(QueueCommand.ChangeVisibility command, ApplyContext context) {
        Reply reply = changeLeases(command, context);
        if (command.purpose() == VisibilityPurpose.REJECT && context.moment().format() >= Format.REJECTED_MESSAGES) {
            moveRejected(command, context);
        }
        return reply;
    }

    /** Moves as many as the entry may. The others stay marked, and the next receive that reaches them moves them. */
    private static void moveRejected(QueueCommand.ChangeVisibility command, ApplyContext context) {
        List<Receipt> receipts = command.changes().stream()
                .map(QueueCommand.VisibilityChange::receipt)
                .toList();
        Function<FifoQueue, Reply> inFifo = fifo -> {
            FifoRules.moveRejected(receipts, fifo);
            return Reply.Done.DONE;
        };
        QueueRuleRunner.run(command.queue(), context, inFifo, (ledger, held) -> {
            new Deliveries(ledger, held, context).moveRejected(receipts);
            return Reply.Done.DONE;
        });
    }

    private static Reply changeLeases(QueueCommand.ChangeVisibility command, ApplyContext context) {
        Function<FifoQueue, Reply> inFifo = fifo -> FifoRules.changeVisibility(command, fifo);
        return QueueRuleRunner.run(command, context, inFifo, (ledger, held) -> {
            List<Reply> replies = new ArrayList<>(command.changes().size());
            for (QueueCommand.VisibilityChange change : command.changes()) {
                if (command.strict() && !held.leases(change.receipt())) {
                    replies.add(new Reply.Rejected(RejectionCode.LEASE_LOST, ""));
                } else {
                    replies.add(hide(command, change, ledger, held, context));
                }
            }
            return new QueueReply.Settled(replies);
        });
    }

    /** On standard queues an older receipt of the same message still works (AWS-validated behaviour). */
    private static Reply hide(
            QueueCommand.ChangeVisibility command,
            QueueCommand.VisibilityChange change,
            QueueLedger ledger,
            HeldMessages held,
            ApplyContext context) {
        Optional<MessageStateRow> row = held.find(change.receipt().sequence());
        if (row.isEmpty() || row.get().leases() < change.receipt().lease()) {
            return new Reply.Rejected(RejectionCode.MESSAGE_GONE, "");
        }
        if (LeaseChange.returnsUnseen(command, change, row.get().history(), context)) {
            held.returnUnseen(change.receipt().sequence());
            return Reply.Done.DONE;
        }
        LeaseChange lease =
                LeaseChange.of(command, change, row.get().dueMillis(), row.get().history(), ledger, context);
        if (lease.dueMillis() > row.get().lastReceivedMillis() + Limits.VISIBILITY_MILLIS_MAX) {
            return new Reply.Rejected(
                    RejectionCode.HIDDEN_TOO_LONG, Long.toString(Limits.VISIBILITY_MILLIS_MAX / 1000));
        }
        held.extend(change.receipt().sequence(), row.get(), lease);
        return Reply.Done.DONE;
    }
}
