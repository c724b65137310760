package io.sluice.node.machine.queue.ledger;

import io.sluice.node.model.Limits;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.QueueStateRow.Spans;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.SpanRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Removes messages past the retention of their queue. Sequences rise with log time, so the messages of a second or more
 * form one span with one expiry, and a span that nobody received is removed as a range: a message expires up to a
 * second late and never early. If the queue keeps traces, messages are removed one by one, because each gets an event.
 */
public final class Retention {
    private final QueueLedger ledger;
    private final Dropper dropper;
    private final Tx tx;
    private final long nowMillis;

    /** Messages that {@link #expire} may still remove one by one. */
    private int left;

    /** The first sequence of a span, and the log time at which it began. */
    private record Span(long first, long millis) {}

    /** Removes messages that have rows of their own. */
    public interface Dropper {
        /** Removes the first ones in a range, and returns their sequences in order. */
        List<Long> drop(long from, long to, int countMax);

        /** Removes expired messages that came from other queues; returns how many. */
        default int dropArrivals(int countMax) {
            return 0;
        }
    }

    public Retention(QueueLedger ledger, Dropper dropper, Tx tx, long nowMillis) {
        this.ledger = ledger;
        this.dropper = dropper;
        this.tx = tx;
        this.nowMillis = nowMillis;
    }

    /** Records that the next message of a sequence space is sent now. */
    public Spans sent(Spans spans, long sequence) {
        if (spans.first() != 0 && nowMillis - spans.lastMillis() < Limits.EXPIRY_SPAN_MILLIS) {
            return spans;
        }
        tx.insert(QueueTables.SPANS, key(sequence), new SpanRow(nowMillis));
        return spans.first() == 0
                ? new Spans(sequence, nowMillis, nowMillis)
                : new Spans(spans.first(), spans.firstMillis(), nowMillis);
    }

    /**
     * Records that a message is back that is older than all others of its sequence space. It expires with the oldest of
     * those.
     */
    public Spans restored(Spans spans, long sequence) {
        if (spans.first() != 0 && spans.first() <= sequence) {
            return spans;
        }
        long firstMillis = spans.first() == 0 ? nowMillis : spans.firstMillis();
        tx.put(QueueTables.SPANS, key(sequence), new SpanRow(firstMillis));
        return new Spans(sequence, firstMillis, spans.first() == 0 ? nowMillis : spans.lastMillis());
    }

    /** Removes expired spans and their messages, as many as the entry may. Returns false if some may be left. */
    public boolean expire() {
        int limit = ledger.cleanup().limit();
        left = limit - dropper.dropArrivals(limit);
        if (left > 0 && isExpired(ledger.prompt())) {
            ledger.setPrompt(dropSpans(ledger.prompt(), ledger.nextSequence()));
        }
        if (left > 0 && isExpired(ledger.late())) {
            ledger.setLate(dropSpans(ledger.late(), QueueTables.DELAYED_SPACE | ledger.nextDelayed()));
        }
        ledger.cleanup().spend(limit - left);
        return left > 0;
    }

    /**
     * Removes the expired spans of a sequence space together, and returns those that stay.
     *
     * @param end the next sequence of the space
     */
    private Spans dropSpans(Spans spans, long end) {
        Span first = new Span(spans.first(), spans.firstMillis());
        Optional<Span> unexpired = firstSpan(lastSpan(first, end, span -> isExpired(span.millis)).first + 1, end);
        long last = dropMessages(first.first, unexpired.map(Span::first).orElse(end));
        // At the limit, the span of the last removed message may have more, and stays.
        Optional<Span> kept = left > 0 ? unexpired : Optional.of(lastSpan(first, last + 1, any -> true));
        tx.deleteRange(
                QueueTables.SPANS, key(first.first), key(kept.map(Span::first).orElse(end)));
        return kept.map(span -> new Spans(span.first, span.millis, spans.lastMillis()))
                .orElse(Spans.NONE);
    }

    /**
     * The last span before a sequence that meets a condition, which {@code from} meets and no span after one that does
     * not. A queue has a span for each second with a send, so this searches in growing and then halving steps.
     */
    private Span lastSpan(Span from, long end, Predicate<Span> condition) {
        Span found = from;
        long limit = end;
        for (long step = 1; limit - found.first > 1; step = Math.min(2 * step, (limit - found.first) / 2)) {
            long probe = found.first + step;
            Optional<Span> next = firstSpan(probe, limit).filter(condition);
            found = next.orElse(found);
            limit = next.isPresent() ? limit : probe;
        }
        return found;
    }

    private Optional<Span> firstSpan(long from, long end) {
        List<Span> found = new ArrayList<>(1);
        tx.scan(
                QueueTables.SPANS,
                key(from),
                key(end),
                (key, row) -> !found.add(new Span(key.number(), row.firstMillis())));
        return found.stream().findFirst();
    }

    /** Removes the messages of a range. If that uses up {@link #left}, returns the sequence of the last one. */
    private long dropMessages(long from, long to) {
        List<Long> dropped = dropper.drop(from, to, left);
        left -= dropped.size();
        if (left == 0) {
            return dropped.get(dropped.size() - 1);
        }
        if ((from & QueueTables.DELAYED_SPACE) == 0 && ledger.cursor() < to) {
            dropFresh(Math.max(ledger.cursor(), from), to);
        }
        return ledger.cursor() - 1;
    }

    /** Removes messages that nobody received, as one range. Only their trace events or rows of sizes are work. */
    private void dropFresh(long from, long end) {
        long to = end;
        if (ledger.traceMillis() > 0) {
            to = Math.min(end, from + left);
            left -= (int) (to - from);
            for (long sequence = from; sequence < to; sequence++) {
                Traces.expired(sequence, nowMillis, ledger, tx);
            }
        } else if (ledger.stored().size().messages() > 0) {
            to = Math.min(end, from + (long) left * StoredMessages.SIZES_PER_ROW);
            left -= (int) ((to - from) / StoredMessages.SIZES_PER_ROW);
        }
        ledger.stored().deleteRange(tx, from, to);
        ledger.setCursor(to);
    }

    private boolean isExpired(Spans spans) {
        return spans.first() != 0 && isExpired(spans.firstMillis());
    }

    private boolean isExpired(long spanMillis) {
        return ledger.downtimes()
                        .after(
                                spanMillis,
                                Limits.EXPIRY_SPAN_MILLIS + ledger.settings().retentionMillis())
                <= nowMillis;
    }

    private Keys.InResource key(long sequence) {
        return new Keys.InResource(ledger.queue(), sequence);
    }
}
