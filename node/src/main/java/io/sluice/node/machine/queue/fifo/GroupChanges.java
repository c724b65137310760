package io.sluice.node.machine.queue.fifo;

import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.departure.DeadLetters;
import io.sluice.node.machine.queue.ledger.LeaseChange;
import io.sluice.node.machine.queue.ledger.Traces;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.DeadLetterInfo;
import io.sluice.node.model.queue.GroupChange;
import io.sluice.node.model.queue.GroupPolicy;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.FifoEntryRow;
import io.sluice.node.state.queue.FifoEntryRow.State;
import io.sluice.node.state.queue.FifoTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Changes that operators make to the message groups of a FIFO queue; AWS has no counterpart. */
public final class GroupChanges {
    private final FifoQueue queue;
    private final ApplyContext context;

    private GroupChanges(FifoQueue queue, ApplyContext context) {
        this.queue = queue;
        this.context = context;
    }

    /** Makes the change, after processing what is due. */
    public static Reply make(GroupChange change, FifoQueue queue, ApplyContext context) {
        FifoRules.settle(queue);
        GroupChanges changes = new GroupChanges(queue, context);
        if (change instanceof GroupChange.SetPolicy set) {
            return changes.setPolicy(set.policy());
        }
        if (change instanceof GroupChange.Release release) {
            return changes.release(release.receipt());
        }
        String name = change instanceof GroupChange.Park park
                ? park.group()
                : change instanceof GroupChange.Resume resume ? resume.group() : ((GroupChange.Skip) change).group();
        Optional<FifoGroup> group = queue.groups().existing(name);
        if (group.isEmpty()) {
            return new Reply.Rejected(RejectionCode.GROUP_MISSING, name);
        }
        if (change instanceof GroupChange.Skip skip) {
            return changes.skip(group.get(), skip);
        }
        if (change instanceof GroupChange.Park) {
            group.get().parkedMillis = group.get().parkedMillis == 0 ? context.nowMillis() : group.get().parkedMillis;
        } else {
            changes.resume(group.get());
        }
        return changed(0);
    }

    private Reply setPolicy(GroupPolicy policy) {
        boolean nowhere =
                policy.action() == GroupPolicy.Action.SKIP && !deadLetters().isPossible();
        if (nowhere) {
            return new Reply.Rejected(RejectionCode.NO_DEAD_LETTERS, "");
        }
        queue.ledger().policy = policy;
        return changed(0);
    }

    /** Restarts the receive count of the first message, on the assumption that the cause of its failures is fixed. */
    private void resume(FifoGroup group) {
        if (group.parkedMillis == 0) {
            return;
        }
        group.parkedMillis = 0;
        group.forgiven = group.first();
        group.forgivenLeases =
                queue.messages().get(group.forgiven).map(FifoEntryRow::receives).orElse(0L);
    }

    private Reply skip(FifoGroup group, GroupChange.Skip skip) {
        long sequence = group.first();
        Optional<FifoEntryRow> row = queue.messages().get(sequence);
        if (row.isEmpty()) {
            return new Reply.Rejected(RejectionCode.GROUP_MISSING, group.name);
        }
        FifoMessageRemoval departures = new FifoMessageRemoval(queue, context.tx());
        MessageOrigin origin = departures.origin(sequence);
        if (!skip.allows(origin, row.get().receives(), row.get().state() == State.LEASED, group.parkedMillis != 0)) {
            return new Reply.Rejected(
                    skip.onlyIfStuck() ? RejectionCode.FIRST_OF_GROUP_NOT_STUCK : RejectionCode.NOT_FIRST_OF_GROUP,
                    group.name);
        }
        if (skip.discard()) {
            queue.messages().remove(sequence, row.get());
            Traces.discarded(sequence, "skip", queue.ledger().base(), context);
        } else {
            DeadLetters deadLetters = deadLetters();
            if (!deadLetters.isPossible()) {
                return new Reply.Rejected(RejectionCode.NO_DEAD_LETTERS, "");
            }
            deadLetters.move(departures.take(sequence, row.get()), DeadLetterInfo.Cause.SKIPPED);
        }
        return new QueueReply.GroupChanged(1, Optional.of(origin));
    }

    private DeadLetters deadLetters() {
        return new DeadLetters(queue.ledger().base(), context);
    }

    /**
     * Returns a message and those after it in its group that came with the same receive; they share its receive time.
     */
    private Reply release(Receipt receipt) {
        Optional<FifoEntryRow> first = queue.messages().get(receipt.sequence());
        if (first.isEmpty()) {
            return new Reply.Rejected(RejectionCode.MESSAGE_GONE, "");
        }
        if (!queue.messages().holds(first.get(), receipt.lease())) {
            return new Reply.Rejected(RejectionCode.RECEIPT_EXPIRED, "");
        }
        List<Long> sequences = new ArrayList<>();
        long line = FifoTables.line(first.get().group(), State.LEASED);
        context.tx()
                .scan(
                        FifoTables.LINES,
                        new Keys.InLine(queue.ledger().queue(), line, receipt.sequence()),
                        new Keys.InLine(queue.ledger().queue(), line + 1, 0),
                        (key, empty) -> {
                            sequences.add(key.number());
                            return sequences.size() < Limits.SETTLED_PER_ENTRY_MAX;
                        });
        long released = 0;
        for (long sequence : sequences) {
            FifoEntryRow row = queue.messages().get(sequence).orElseThrow();
            if (row.lastReceivedMillis() == first.get().lastReceivedMillis()) {
                queue.messages().extend(sequence, row, new LeaseChange(context.nowMillis(), row.history(), ""));
                Traces.released(sequence, row.leases(), queue.ledger().base(), context);
                released++;
            }
        }
        return changed(released);
    }

    private static Reply changed(long messages) {
        return new QueueReply.GroupChanged(messages, Optional.empty());
    }
}
