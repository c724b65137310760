package io.sluice.node.machine.queue.fifo;

import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.departure.DeadLetters;
import io.sluice.node.machine.queue.departure.MessageLifetimes;
import io.sluice.node.machine.queue.ledger.LeaseChange;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.QueueSettings;
import io.sluice.node.machine.queue.ledger.SendKeys;
import io.sluice.node.machine.queue.ledger.SizeLimits;
import io.sluice.node.machine.queue.ledger.Traces;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.DeadLetterInfo;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.ThrottleReason;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.FifoEntryRow;
import io.sluice.node.state.queue.FifoTables;
import io.sluice.node.state.queue.TenantTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** The rules of FIFO queues where they differ from standard ones, as in Amazon SQS. */
public final class FifoRules {
    private FifoRules() {}

    /** A message without a group or a deduplication id rejects the whole command (AWS-validated behaviour). */
    public static Reply send(QueueCommand.Send command, FifoQueue queue, ApplyContext context) {
        QueueSettings settings = queue.ledger().base().settings();
        for (Outgoing message : command.messages()) {
            if (message.groupId().isEmpty()) {
                return new Reply.Rejected(RejectionCode.GROUP_REQUIRED, "");
            }
            if (!settings.knows(message.priority())) {
                return new Reply.Rejected(RejectionCode.NO_PRIORITIES, "");
            }
            if (settings.lacksDeduplicationId(message)) {
                return new Reply.Rejected(RejectionCode.DEDUPLICATION_REQUIRED, "");
            }
        }
        Optional<Reply> refusal = SizeLimits.refusal(
                command,
                queue.ledger().base(),
                context,
                message -> queue.memory().original(message).isPresent());
        if (refusal.isPresent()) {
            return refusal.get();
        }
        queue.messages().showDelayed();
        List<Reply> replies = new ArrayList<>(command.messages().size());
        SendKeys keys = new SendKeys(queue.ledger().base(), context);
        Set<String> stopped = new TreeSet<>();
        for (Outgoing message : command.messages()) {
            Reply reply = stopped.contains(message.groupId())
                    ? new Reply.Rejected(RejectionCode.EARLIER_MESSAGE_FAILED)
                    : keys.once(
                            message.key(),
                            () -> settings.refusal(message).orElseGet(() -> appendUnlessDuplicate(message, queue)));
            if (command.stopGroupAtFailure() && reply instanceof Reply.Rejected) {
                stopped.add(message.groupId());
            }
            replies.add(reply);
        }
        keys.save();
        return new QueueReply.Sent(replies);
    }

    /** Appends an output, which was checked before its input was deleted. A duplicate is dropped as in a send. */
    public static Reply accept(Outgoing message, String from, FifoQueue queue) {
        queue.messages().showDelayed();
        long sequence = queue.ledger().base().nextSequence();
        Reply reply = appendUnlessDuplicate(message, queue);
        if (queue.ledger().base().nextSequence() > sequence) {
            Traces.came(sequence, from, queue.ledger().base(), queue.context());
        }
        return reply;
    }

    private static Reply appendUnlessDuplicate(Outgoing message, FifoQueue queue) {
        OptionalLong original = queue.memory().original(message);
        if (original.isPresent()) {
            return new QueueReply.SentOne(original.getAsLong());
        }
        long sequence = append(message, queue);
        queue.memory().sent(message, sequence);
        return new QueueReply.SentOne(sequence);
    }

    /** Appends messages without deduplication. */
    public static Reply append(List<Outgoing> messages, FifoQueue queue) {
        queue.messages().showDelayed();
        List<Reply> replies = new ArrayList<>(messages.size());
        messages.forEach(message -> replies.add(new QueueReply.SentOne(append(message, queue))));
        return new QueueReply.Sent(replies);
    }

    private static long append(Outgoing message, FifoQueue queue) {
        long sequence = queue.messages().append(message, queue.context());
        QueueLedger base = queue.ledger().base();
        base.setPrompt(queue.retention().sent(base.prompt(), sequence));
        return sequence;
    }

    public static Reply receive(QueueCommand.Receive command, FifoQueue queue, ApplyContext context) {
        // Deliver nothing while messages past their retention may be left.
        return settle(queue)
                ? new FifoDeliveries(queue, context).receive(command)
                : new QueueReply.Received(List.of(), ThrottleReason.EXPIRING);
    }

    /** A receipt deletes only while its lease lasts. Returns a rejection unless it has removed the message. */
    public static Reply delete(Receipt receipt, boolean strict, FifoQueue queue) {
        Optional<FifoEntryRow> row = queue.messages().find(receipt.sequence());
        if (strict && !leases(receipt, queue.messages())) {
            return new Reply.Rejected(RejectionCode.LEASE_LOST, "");
        }
        if (row.isEmpty()) {
            return new Reply.Rejected(RejectionCode.MESSAGE_GONE);
        }
        if (!queue.messages().holds(row.get(), receipt.lease())) {
            return new Reply.Rejected(RejectionCode.RECEIPT_EXPIRED, "");
        }
        queue.messages().remove(receipt.sequence(), row.get());
        Traces.deleted(receipt, queue.ledger().base(), queue.context());
        return Reply.Done.DONE;
    }

    /** Moves the rejected ones of these messages that are first in their message groups. Receives move the others. */
    public static void moveRejected(List<Receipt> receipts, FifoQueue queue) {
        DeadLetters deadLetters = new DeadLetters(queue.ledger().base(), queue.context());
        FifoMessageRemoval removal =
                new FifoMessageRemoval(queue, queue.context().tx());
        for (Receipt receipt : receipts) {
            queue.messages()
                    .find(receipt.sequence())
                    .filter(row -> row.history().rejected()
                            && deadLetters.isPossible()
                            && !deadLetters.isFull()
                            && queue.groups().of(row.group()).first() == receipt.sequence())
                    .ifPresent(row ->
                            deadLetters.move(removal.take(receipt.sequence(), row), DeadLetterInfo.Cause.RECEIVES));
        }
    }

    public static Reply changeVisibility(QueueCommand.ChangeVisibility command, FifoQueue queue) {
        List<Reply> replies = new ArrayList<>(command.changes().size());
        for (QueueCommand.VisibilityChange change : command.changes()) {
            if (command.strict() && !leases(change.receipt(), queue.messages())) {
                replies.add(new Reply.Rejected(RejectionCode.LEASE_LOST, ""));
            } else {
                replies.add(hide(command, change, queue));
            }
        }
        return new QueueReply.Settled(replies);
    }

    /**
     * Takes all these receives back, and parks the message group of the first if that is the group's head. A sound
     * message before it must still be delivered again, and must not be the one that the operator skips.
     */
    public static Reply parkAt(List<Receipt> receipts, FifoQueue queue) {
        FifoMessages messages = queue.messages();
        long unreadable = receipts.get(0).sequence();
        messages.find(unreadable)
                .map(row -> queue.groups().of(row.group()))
                .filter(group -> group.parkedMillis == 0 && group.first() == unreadable)
                .ifPresent(group -> group.parkedMillis = queue.context().nowMillis());
        for (Receipt receipt : receipts) {
            if (leases(receipt, messages)) {
                messages.returnUnseen(receipt.sequence());
            }
        }
        return Reply.Done.DONE;
    }

    private static boolean leases(Receipt receipt, FifoMessages messages) {
        return messages.find(receipt.sequence())
                .filter(row -> messages.holds(row, receipt.lease()))
                .isPresent();
    }

    private static Reply hide(
            QueueCommand.ChangeVisibility command, QueueCommand.VisibilityChange change, FifoQueue queue) {
        FifoMessages messages = queue.messages();
        ApplyContext context = queue.context();
        long sequence = change.receipt().sequence();
        Optional<FifoEntryRow> row = messages.find(sequence);
        if (row.isEmpty()) {
            return new Reply.Rejected(RejectionCode.MESSAGE_GONE, "");
        }
        if (row.get().leases() != change.receipt().lease()) {
            return new Reply.Rejected(RejectionCode.RECEIPT_EXPIRED, "");
        }
        if (!messages.holds(row.get(), change.receipt().lease())) {
            return new Reply.Rejected(RejectionCode.NOT_IN_FLIGHT, "");
        }
        if (LeaseChange.returnsUnseen(command, change, row.get().history(), context)) {
            messages.returnUnseen(sequence);
            return Reply.Done.DONE;
        }
        LeaseChange lease = LeaseChange.of(
                command,
                change,
                row.get().dueMillis(),
                row.get().history(),
                queue.ledger().base(),
                context);
        if (lease.dueMillis() > row.get().lastReceivedMillis() + Limits.VISIBILITY_MILLIS_MAX) {
            return new Reply.Rejected(
                    RejectionCode.HIDDEN_TOO_LONG, Long.toString(Limits.VISIBILITY_MILLIS_MAX / 1000));
        }
        messages.extend(sequence, row.get(), lease);
        return Reply.Done.DONE;
    }

    /** A changed delay applies to delayed messages; a message whose old delay is over stays visible. */
    public static void beforeChange(QueueLedger ledger, ApplyContext context) {
        FifoQueue queue = FifoQueue.open(ledger, context);
        queue.messages().showDelayed();
        queue.close();
    }

    /** A purged queue has no groups and forgets deduplication and attempt ids (AWS-validated behaviour). */
    public static void purge(FifoQueue queue, Tx tx) {
        FifoLedger ledger = queue.ledger();
        clear(ledger.queue(), tx);
        ledger.readyFloor = ledger.nextReady;
        ledger.offered = 0;
        ledger.firstDelayed = ledger.base().nextSequence();
        ledger.ripeSentMillis = Long.MAX_VALUE;
        ledger.oldestFloor = ledger.base().nextSequence();
        ledger.memoryFloor = ledger.nextMemory;
        ledger.memoryMillis = Long.MAX_VALUE;
        ledger.parked = 0;
        ledger.review = Optional.empty();
    }

    /** Removes the rows that only FIFO queues have, except the counters. */
    public static void clear(ResourceId queue, Tx tx) {
        ResourceId next = new ResourceId(queue.value() + 1);
        Keys.InResource from = new Keys.InResource(queue, 0);
        Keys.InResource to = new Keys.InResource(next, 0);
        tx.deleteRange(FifoTables.NAMES, new Keys.TextIn(queue, ""), new Keys.TextIn(next, ""));
        tx.deleteRange(FifoTables.GROUPS, from, to);
        tx.deleteRange(FifoTables.ENTRIES, from, to);
        tx.deleteRange(FifoTables.LINES, new Keys.InLine(queue, 0, 0), new Keys.InLine(next, 0, 0));
        tx.deleteRange(FifoTables.READY, from, to);
        tx.deleteRange(FifoTables.PARKED, from, to);
        tx.deleteRange(TenantTables.WAKES, new Keys.Due(queue, 0, 0), new Keys.Due(next, 0, 0));
        tx.deleteRange(FifoTables.MEMORY, new Keys.TextIn(queue, ""), new Keys.TextIn(next, ""));
        tx.deleteRange(FifoTables.MEMORY_LOG, from, to);
    }

    /** Processes what is due, a bounded number of each kind; false when messages past their retention may be left. */
    public static boolean settle(FifoQueue queue) {
        ApplyContext context = queue.context();
        boolean allOver =
                MessageLifetimes.expire(queue.ledger().base(), new FifoMessageRemoval(queue, context.tx()), context);
        boolean allDropped = queue.retention().expire() && allOver;
        queue.messages().settle();
        queue.messages().showDelayed();
        queue.groups().wake();
        queue.memory().forget();
        return allDropped;
    }
}
