package io.sluice.node.machine.queue.browse;

import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.machine.queue.fifo.FifoLedger;
import io.sluice.node.machine.queue.ledger.MessageStatus;
import io.sluice.node.machine.queue.ledger.QueueLedger;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowsedState;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.FifoTables;
import io.sluice.node.state.queue.MessageRow;
import io.sluice.node.state.queue.QueueTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One scan of a queue's messages in the order of their sequences. The sequence of a message never changes, so a cursor
 * is one number per sequence space. In a standard queue, a message that was ever held has a row with its state; all
 * others are visible.
 */
public final class BrowseScan {
    private final QueueQuery.Browse query;
    private final ReadContext context;
    private final QueueLedger ledger;
    private final BrowseResult result;

    private BrowseScan(
            QueueQuery.Browse query,
            ReadContext context,
            QueueLedger ledger,
            PayloadFilter filter,
            Optional<DeadLetterTally> counts) {
        this.query = query;
        this.context = context;
        this.ledger = ledger;
        this.result = new BrowseResult(query, context, filter, counts);
    }

    public static Reply answer(QueueQuery.Browse query, ReadContext context, PayloadFilter.Maker filters) {
        return answer(query, context, filters, Optional.empty());
    }

    /** Counts dead letters instead of returning messages. */
    public static Reply count(QueueQuery.CountDeadLetters query, ReadContext context, PayloadFilter.Maker filters) {
        return answer(query.read(), context, filters, Optional.of(new DeadLetterTally()));
    }

    private static Reply answer(
            QueueQuery.Browse query,
            ReadContext context,
            PayloadFilter.Maker filters,
            Optional<DeadLetterTally> counts) {
        Optional<QueueLedger> ledger = QueueLedger.of(context.view(), query.queue());
        if (ledger.isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING, "");
        }
        return filters.make(query.filter())
                .<Reply>map(filter -> new BrowseScan(query, context, ledger.get(), filter, counts).run())
                .orElseGet(() -> new Reply.Rejected(RejectionCode.EXPRESSION_INVALID, ""));
    }

    private Reply run() {
        BrowseCursor from = query.newest().isPresent()
                ? NewestMessages.begin(ledger, context.view(), query.newest().getAsLong())
                : query.from();
        BrowseCursor end = new BrowseCursor(ledger.nextSequence(), ledger.arrivalsNext(), ledger.nextDelayed())
                .atMost(query.until().orElse(BrowseCursor.END));
        long prompt = ledger.settings().isFifo()
                ? entries(from.immediate(), end.immediate())
                : prompt(from.immediate(), end.immediate());
        long arrived = held(QueueTables.ARRIVED_SPACE, from.transferred(), end.transferred());
        long late = held(QueueTables.DELAYED_SPACE, from.individual(), end.individual());
        BrowseCursor next = new BrowseCursor(prompt, arrived, late);
        return result.reply(next, !next.reaches(end));
    }

    /**
     * Scans the messages of a standard queue that were visible when sent: before the queue's cursor all have been held,
     * from it on none has.
     */
    private long prompt(long from, long end) {
        // Everything before the first retention span has expired; starting there avoids its tombstones.
        long begin = Math.max(from, ledger.prompt().first());
        long heldEnd = Math.min(ledger.cursor(), end);
        long at = begin < heldEnd ? held(0, begin, heldEnd) : begin;
        return at < ledger.cursor() || at >= end || result.enough() ? at : fresh(at, end);
    }

    private long fresh(long from, long end) {
        if (!query.filter().wants(BrowsedState.VISIBLE)) {
            return end;
        }
        long[] at = {from};
        context.view().scan(QueueTables.MESSAGES, key(from), key(end), (key, row) -> {
            if (result.see(key.number(), MessageStatus.FRESH, row)) {
                at[0] = key.number() + 1;
            }
            return !result.enough();
        });
        return result.enough() ? at[0] : end;
    }

    /** Scans held messages of a standard queue, in a part of one sequence space. */
    private long held(long space, long from, long end) {
        return steps(
                space,
                from,
                end,
                (first, last, step) -> context.view()
                        .scan(
                                QueueTables.MESSAGE_STATES,
                                first,
                                last,
                                (key, row) -> step.add(key.number(), MessageStatus.of(row, context.nowMillis()))));
    }

    /** Scans messages of a FIFO queue, where each has an entry row. */
    private long entries(long asked, long end) {
        long from = Math.max(asked, FifoLedger.of(context.view(), ledger).oldestFloor());
        long delayMillis = ledger.settings().delayMillis();
        return steps(
                0,
                from,
                end,
                (first, last, step) -> context.view()
                        .scan(
                                FifoTables.ENTRIES,
                                first,
                                last,
                                (key, row) -> step.add(
                                        key.number(), MessageStatus.of(row, delayMillis, context.nowMillis()))));
    }

    private long steps(long space, long from, long end, Reader reader) {
        long at = from;
        while (at < end && !result.enough()) {
            Step step = new Step();
            reader.read(key(space | at), key(space | end), step);
            step.evaluate();
            boolean last = step.sequences.size() < Limits.BROWSE_STEP;
            at = last && step.passed == step.sequences.size() ? end : step.next(space, at);
        }
        return at;
    }

    private Keys.InResource key(long sequence) {
        return new Keys.InResource(ledger.queue(), sequence);
    }

    /** Reads the states of a bounded number of messages. */
    private interface Reader {
        void read(Keys.InResource first, Keys.InResource last, Step step);
    }

    /** A bounded number of messages whose states are known; a message is read only if its state is wanted. */
    private final class Step {
        private final List<Long> sequences = new ArrayList<>();
        private final List<MessageStatus> statuses = new ArrayList<>();
        private int wanted;
        private int passed;

        boolean add(long sequence, MessageStatus status) {
            sequences.add(sequence);
            statuses.add(status);
            wanted += isWanted(status) ? 1 : 0;
            return sequences.size() < Limits.BROWSE_STEP;
        }

        /**
         * Filters the messages. A few are read one by one; if many are wanted, one scan over all costs less than the
         * seeks.
         */
        void evaluate() {
            if (wanted > 0 && wanted >= sequences.size() / 4) {
                long end = sequences.get(sequences.size() - 1) + 1;
                context.view().scan(QueueTables.MESSAGES, key(sequences.get(0)), key(end), (key, row) -> {
                    passUnwanted(key.number());
                    return take(key.number(), row);
                });
                passUnwanted(end);
                return;
            }
            while (passed < sequences.size() && !result.enough()) {
                long sequence = sequences.get(passed);
                if (isWanted(statuses.get(passed))) {
                    MessageRow row = context.view()
                            .get(QueueTables.MESSAGES, key(sequence))
                            .orElseThrow(() -> new IllegalStateException("a held message is not there: " + sequence));
                    take(sequence, row);
                } else {
                    pass();
                }
            }
        }

        private boolean isWanted(MessageStatus status) {
            return query.filter().wants(status.state());
        }

        private void passUnwanted(long before) {
            while (passed < sequences.size()
                    && !result.enough()
                    && Long.compareUnsigned(sequences.get(passed), before) < 0) {
                pass();
            }
        }

        private void pass() {
            result.pass();
            passed++;
        }

        private boolean take(long sequence, MessageRow row) {
            if (result.enough() || passed == sequences.size() || sequences.get(passed) != sequence) {
                return !result.enough();
            }
            if (!isWanted(statuses.get(passed))) {
                pass();
            } else if (result.see(sequence, statuses.get(passed), row)) {
                passed++;
            }
            return !result.enough();
        }

        /** The position after the last processed message, or {@code before} if there is none. */
        long next(long space, long before) {
            return passed == 0 ? before : (sequences.get(passed - 1) ^ space) + 1;
        }
    }
}
