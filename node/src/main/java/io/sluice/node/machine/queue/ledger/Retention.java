package io.sluice.node.machine.queue.ledger;

import io.sluice.node.model.Limits;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.queue.QueueStateRow.Spans;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.SpanRow;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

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

    /** Messages and spans that {@link #expire} may still remove. */
    private int left;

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
        while (left > 0 && isExpired(ledger.prompt())) {
            ledger.setPrompt(dropSpans(ledger.prompt(), ledger.nextSequence(), limit));
        }
        while (left > 0 && isExpired(ledger.late())) {
            ledger.setLate(dropSpans(ledger.late(), QueueTables.DELAYED_SPACE | ledger.nextDelayed(), limit));
        }
        ledger.cleanup().spend(limit - left);
        return left > 0;
    }

    /**
     * Removes the first expired spans of a sequence space together, and returns those that stay. In earlier formats
     * spans are free, so one command removes all, and only taking many in each step makes that affordable.
     *
     * @param end the next sequence of the space
     */
    private Spans dropSpans(Spans spans, long end, int spansMax) {
        NavigableMap<Long, Long> starts = new TreeMap<>(Long::compareUnsigned);
        starts.put(spans.first(), spans.firstMillis());
        long[] expiredEnd = {end};
        tx.scan(QueueTables.SPANS, key(spans.first() + 1), key(end), (key, span) -> {
            starts.put(key.number(), span.firstMillis());
            boolean goes = starts.size() <= spansMax && isExpired(span.firstMillis());
            expiredEnd[0] = goes ? end : key.number();
            return goes;
        });
        long last = dropMessages(spans.first(), expiredEnd[0]);
        // At the limit, the span of the last removed message may have more, and stays.
        long kept = left > 0 ? expiredEnd[0] : Objects.requireNonNull(starts.floorKey(last));
        tx.deleteRange(QueueTables.SPANS, key(spans.first()), key(kept));
        if (ledger.cleanup().isShared()) {
            left -= starts.headMap(kept).size();
        }
        Long keptMillis = starts.get(kept);
        return keptMillis == null ? Spans.NONE : new Spans(kept, keptMillis, spans.lastMillis());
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

    /** Removes messages that nobody received, as one range. They are free unless each needs a trace event. */
    private void dropFresh(long from, long end) {
        long to = end;
        if (ledger.traceMillis() > 0) {
            to = Math.min(end, from + left);
            left -= (int) (to - from);
            for (long sequence = from; sequence < to; sequence++) {
                Traces.expired(sequence, nowMillis, ledger, tx);
            }
        }
        tx.deleteRange(QueueTables.MESSAGES, key(from), key(to));
        ledger.setCursor(to);
    }

    private boolean isExpired(Spans spans) {
        return spans.first() != 0 && isExpired(spans.firstMillis());
    }

    private boolean isExpired(long spanMillis) {
        return spanMillis + Limits.EXPIRY_SPAN_MILLIS + ledger.settings().retentionMillis() <= nowMillis;
    }

    private Keys.InResource key(long sequence) {
        return new Keys.InResource(ledger.queue(), sequence);
    }
}
