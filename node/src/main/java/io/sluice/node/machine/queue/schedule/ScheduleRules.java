package io.sluice.node.machine.queue.schedule;

import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.ScheduleCommand;
import io.sluice.node.command.ScheduleCommand.Following;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.queue.fifo.FifoLedger;
import io.sluice.node.machine.queue.fifo.FifoQueue;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.machine.queue.ledger.QueueSettings;
import io.sluice.node.machine.queue.ledger.SendKeys;
import io.sluice.node.machine.queue.ledger.SizeLimits;
import io.sluice.node.machine.work.CleanupBudget;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.Recurrence;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.ScheduleRow;
import io.sluice.node.state.queue.ScheduleTables;
import io.sluice.node.state.queue.ScheduledMessageRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The rules of schedules. The entry that processes a due time sends the message and also advances or ends the schedule,
 * so each due time sends once, however often and by whomever the run is proposed.
 */
public final class ScheduleRules {
    /** What the duplicate of a scheduled message is told. No message has this sequence. */
    private static final long NO_SEQUENCE = 0;

    /** How often the leader tries runs that wait for room in their queue. */
    private static final long ROOM_CHECK_MILLIS = 1_000;

    public Reply apply(ScheduleCommand command, ApplyContext context) {
        return switch (command) {
            case ScheduleCommand.Schedule schedule -> schedule(schedule, context);
            case ScheduleCommand.Cancel cancel -> cancel(cancel, context);
            case ScheduleCommand.Reschedule reschedule -> reschedule(reschedule, context);
            case ScheduleCommand.Run run -> run(run, context);
        };
    }

    private Reply schedule(ScheduleCommand.Schedule command, ApplyContext context) {
        Optional<QueueLedger> ledger = QueueLedger.of(context, command.queue());
        if (ledger.isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING, "");
        }
        if (command.deduplicateNow() && ledger.get().settings().isFifo()) {
            return scheduleDeduplicated(command, ledger.get(), context);
        }
        if (command.message().key().isEmpty()) {
            return add(command, ledger.get(), context);
        }
        SendKeys keys = new SendKeys(ledger.get(), context);
        Reply reply = keys.once(command.message().key(), () -> add(command, ledger.get(), context));
        keys.save();
        ledger.get().store(context.tx());
        context.level(FifoLedger.levelOf(context.tx(), ledger.get(), context.nowMillis()));
        return reply;
    }

    private static Reply scheduleDeduplicated(
            ScheduleCommand.Schedule command, QueueLedger ledger, ApplyContext context) {
        FifoQueue queue = FifoQueue.open(ledger, context);
        queue.messages().showDelayed();
        SendKeys keys = new SendKeys(ledger, context);
        Reply reply = keys.once(command.message().key(), () -> {
            OptionalLong original = queue.memory().original(command.message());
            if (original.isPresent()) {
                return new QueueReply.SentOne(original.getAsLong());
            }
            Reply added = add(command, ledger, context);
            if (added instanceof QueueReply.Scheduled) {
                queue.memory().sent(command.message(), NO_SEQUENCE);
            }
            return added;
        });
        keys.save();
        queue.close();
        return reply;
    }

    private static Reply add(ScheduleCommand.Schedule command, QueueLedger ledger, ApplyContext context) {
        ScheduleStore book = ScheduleStore.of(command.queue(), context.tx());
        Optional<Reply> refusal =
                refusal(command, ledger.settings(), book, context).or(() -> SizeLimits.refusal(ledger, context));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Outgoing message = command.message();
        ScheduleRow row = new ScheduleRow(
                book.nextNumber(),
                command.dueMillis(),
                command.recurrence(),
                0,
                context.nowMillis(),
                message.sizeBytes(),
                message.groupId(),
                message.priority(),
                command.creator());
        String idWhenDue = command.deduplicateNow() ? "" : message.deduplicationId();
        book.add(
                command.id(),
                row,
                new ScheduledMessageRow(message.payload(), idWhenDue, message.ttlMillis()),
                context.moment().format());
        book.close(context);
        return new QueueReply.Scheduled(command.id(), command.dueMillis());
    }

    private static Optional<Reply> refusal(
            ScheduleCommand.Schedule command, QueueSettings settings, ScheduleStore book, ApplyContext context) {
        if (settings.isFifo() && command.message().groupId().isEmpty()) {
            return Optional.of(new Reply.Rejected(RejectionCode.GROUP_REQUIRED, ""));
        }
        if (command.message().sizeBytes() > settings.sizeBytesMax()) {
            return Optional.of(
                    new Reply.Rejected(RejectionCode.MESSAGE_TOO_LONG, Long.toString(settings.sizeBytesMax())));
        }
        Optional<Reply> lifetime = settings.lifetimeProblem(command.message().ttlMillis());
        if (lifetime.isPresent()) {
            return lifetime;
        }
        if (!settings.knows(command.message().priority())) {
            return Optional.of(new Reply.Rejected(RejectionCode.NO_PRIORITIES, ""));
        }
        if (tooFar(command.dueMillis(), context)) {
            return Optional.of(new Reply.Rejected(RejectionCode.SCHEDULED_TOO_FAR, ""));
        }
        if (book.get(command.id()).isPresent()) {
            return Optional.of(new Reply.Rejected(RejectionCode.SCHEDULE_EXISTS, command.id()));
        }
        return book.count() >= Limits.SCHEDULES_MAX
                ? Optional.of(new Reply.Rejected(RejectionCode.SCHEDULES_FULL, ""))
                : Optional.empty();
    }

    private static boolean tooFar(long dueMillis, ApplyContext context) {
        return dueMillis > context.nowMillis() + Limits.SCHEDULE_AHEAD_MILLIS_MAX;
    }

    private Reply cancel(ScheduleCommand.Cancel command, ApplyContext context) {
        if (QueueLedger.of(context, command.queue()).isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING, "");
        }
        ScheduleStore book = ScheduleStore.of(command.queue(), context.tx());
        Optional<ScheduleRow> row = book.get(command.id());
        if (row.isEmpty()) {
            return new Reply.Rejected(RejectionCode.SCHEDULE_MISSING, command.id());
        }
        book.remove(command.id(), row.get());
        book.close(context);
        return Reply.Done.DONE;
    }

    private Reply reschedule(ScheduleCommand.Reschedule command, ApplyContext context) {
        if (QueueLedger.of(context, command.queue()).isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING, "");
        }
        ScheduleStore book = ScheduleStore.of(command.queue(), context.tx());
        Optional<ScheduleRow> row = book.get(command.id());
        if (row.isEmpty()) {
            return new Reply.Rejected(RejectionCode.SCHEDULE_MISSING, command.id());
        }
        if (tooFar(command.dueMillis(), context)) {
            return new Reply.Rejected(RejectionCode.SCHEDULED_TOO_FAR, "");
        }
        ScheduleRow moved = command.recurrence()
                .map(rule -> row.get().by(rule, command.dueMillis()))
                .orElseGet(() -> row.get().next(command.dueMillis(), row.get().runs()));
        book.move(command.id(), row.get(), moved.takenOverBy(command.creator()));
        book.close(context);
        return new QueueReply.Scheduled(command.id(), command.dueMillis());
    }

    private Reply run(ScheduleCommand.Run command, ApplyContext context) {
        Optional<QueueLedger> ledger = QueueLedger.of(context, command.queue());
        if (ledger.isEmpty()) {
            // The leader asks because it missed the deletion of the queue.
            context.scheduled(command.queue(), Long.MAX_VALUE);
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING, "");
        }
        ScheduleStore book = ScheduleStore.of(command.queue(), context.tx());
        List<String> due = pass(command, book, context);
        SortedMap<Long, Following> following = new TreeMap<>();
        command.following().forEach(one -> following.put(one.schedule(), one));
        boolean full = SizeLimits.isFullOfMessages(ledger.get(), context);
        ScheduledSends sends = new ScheduledSends(ledger.get(), context);
        Run run = new Run(book, sends, full, context, Math.min(command.asOfMillis(), context.nowMillis()));
        Optional<SortedSet<Long>> permitted = command.permitted().map(given -> new TreeSet<>(given.schedules()));
        due.forEach(id -> run.take(id, following, permitted));
        sends.close();
        book.close(context);
        if (run.waitsForRoom && run.taken == 0) {
            context.scheduled(command.queue(), context.nowMillis() + ROOM_CHECK_MILLIS);
        }
        return new QueueReply.Ran(run.taken);
    }

    /**
     * Ids of the due schedules in the order of their due times, a bounded number; raises the lower bound of due times
     * past them, unless the command begins above it.
     */
    private static List<String> pass(ScheduleCommand.Run command, ScheduleStore book, ApplyContext context) {
        List<String> due = new ArrayList<>();
        long[] floor = {Long.MAX_VALUE};
        int limit = context.cleanup().limit(Limits.SCHEDULED_PER_TURN_MAX);
        Keys.Due lowest = new Keys.Due(command.queue(), book.dueFloorMillis(), 0);
        Keys.Due from = command.permitted()
                .map(given -> ScheduleStore.scanStart(
                        command.queue(), book.dueFloorMillis(), given.fromMillis(), given.fromNumber()))
                .orElse(lowest);
        if (from.dueMillis() > context.nowMillis()) {
            return due;
        }
        context.tx().scan(ScheduleTables.DUE, from, new Keys.Due(command.queue(), Long.MAX_VALUE, 0), (key, row) -> {
            if (key.dueMillis() > context.nowMillis() || due.size() == limit) {
                floor[0] = key.dueMillis();
                return false;
            }
            due.add(row.id());
            return true;
        });
        if (from.equals(lowest)) {
            book.passed(floor[0]);
        }
        return due;
    }

    /** The schedules that one command runs. */
    private static final class Run {
        private final ScheduleStore book;
        private final ScheduledSends sends;
        private final CleanupBudget cleanup;
        private final long asOfMillis;

        /** A full queue takes no recurring runs. A single one adds nothing, because its schedule was counted. */
        private final boolean full;

        private final int format;

        private long bytes;
        private long taken;
        private boolean waitsForRoom;

        Run(ScheduleStore book, ScheduledSends sends, boolean full, ApplyContext context, long asOfMillis) {
            this.full = full;
            this.format = context.moment().format();
            this.cleanup = context.cleanup();
            this.book = book;
            this.sends = sends;
            this.asOfMillis = asOfMillis;
        }

        /** Processes one due time, or leaves it for a later entry. */
        void take(String id, SortedMap<Long, Following> following, Optional<SortedSet<Long>> permitted) {
            ScheduleRow row =
                    book.get(id).orElseThrow(() -> new IllegalStateException("a schedule is due and gone: " + id));
            Optional<Following> next =
                    Optional.ofNullable(following.get(row.number())).filter(one -> isPlausible(one, row));
            boolean recurs = row.recurrence().isPresent();
            boolean refused = permitted.isPresent() && !permitted.get().contains(row.number());
            if (refused
                    || bytes >= Limits.SCHEDULED_BYTES_PER_TURN_MAX
                    || cleanup.isExhausted()
                    || (recurs && next.isEmpty())) {
                book.left(row.dueMillis());
                return;
            }
            if (recurs && full && format >= Format.WAITING_RUNS) {
                waitsForRoom = true;
                book.left(row.dueMillis());
                return;
            }
            taken++;
            boolean skips = recurs && (full || isSkipped(row.recurrence().orElseThrow(), row.dueMillis()));
            cleanup.spendPayload(skips ? 0 : row.sizeBytes());
            if (!skips) {
                bytes += row.sizeBytes();
                sends.send(id, row, book.message(row));
            }
            long runs = row.runs() + (skips ? 0 : 1);
            OptionalLong nextMillis = next.isPresent() ? next.get().nextMillis() : OptionalLong.empty();
            if (goesOn(row, runs, nextMillis)) {
                book.move(id, row, row.next(nextMillis.getAsLong(), runs));
            } else {
                book.remove(id, row);
            }
        }

        /**
         * Only the leader can evaluate the recurrence rule, but its result must be for this due time and lead to a
         * later one.
         */
        private static boolean isPlausible(Following one, ScheduleRow row) {
            return one.dueMillis() == row.dueMillis() && one.nextMillis().orElse(Long.MAX_VALUE) > row.dueMillis();
        }

        private boolean isSkipped(Recurrence rule, long dueMillis) {
            return switch (rule.missed()) {
                case SKIP -> dueMillis < asOfMillis - Limits.MISSED_AFTER_MILLIS;
                case RUN_ONCE -> false;
            };
        }

        private static boolean goesOn(ScheduleRow row, long runs, OptionalLong nextMillis) {
            return row.recurrence()
                    .filter(rule -> nextMillis.isPresent()
                            && nextMillis.getAsLong() <= rule.endMillis().orElse(Long.MAX_VALUE)
                            && runs < rule.runsMax().orElse(Long.MAX_VALUE))
                    .isPresent();
        }
    }
}
