package io.sluice.node.machine.part;

import io.sluice.node.machine.work.CleanupBudget;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Invariant;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.JournalSummary;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.journal.JournalRow;
import io.sluice.node.state.journal.JournalTables;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * Numbered records that are appended at the end and trimmed from the front: a shard, or the undelivered messages of a
 * topic. Numbers begin at 1 and have no gaps, and times never go back. An instance serves one command or query.
 */
public final class Journal {
    private static final JournalRow EMPTY = new JournalRow(1, 1, 0, Long.MAX_VALUE);

    /** Smaller records would save less than their second row costs. */
    private static final int SEPARATE_BYTES_MIN = 512;

    /** So many of the newest batches are cheaper to look up one by one than to scan. */
    private static final int TAIL_BATCHES = 8;

    private final View view;
    private final ResourceId resource;
    private final int index;
    private JournalRow row;

    public Journal(View view, ResourceId resource, int index) {
        this.view = view;
        this.resource = resource;
        this.index = index;
        this.row = view.get(JournalTables.JOURNALS, new Keys.InResource(resource, index))
                .orElse(EMPTY);
    }

    /** Removes all journals of a resource. */
    public static void drop(Tx tx, ResourceId resource) {
        tx.deleteRange(JournalTables.JOURNALS, new Keys.InResource(resource, 0), new Keys.InResource(resource, -1L));
        tx.deleteRange(JournalTables.BATCHES, new Keys.InLine(resource, 0, 0), new Keys.InLine(resource, -1L, 0));
        tx.deleteRange(JournalTables.PAYLOADS, new Keys.InLine(resource, 0, 0), new Keys.InLine(resource, -1L, 0));
    }

    public long first() {
        return row.first();
    }

    public long next() {
        return row.next();
    }

    public long bytes() {
        return row.bytes();
    }

    /** Log time of the oldest record; {@link Long#MAX_VALUE} if there is none. */
    public long oldestMillis() {
        return row.oldestMillis();
    }

    public boolean isEmpty() {
        return row.first() == row.next();
    }

    /** Appends one batch and returns the number of its first record. */
    public long append(Tx tx, long millis, int count, Bytes records) {
        return append(tx, new JournalBatch(row.next(), count, millis, records));
    }

    /** Appends records that are kept for long, and so belong in segment files. They may be a slice of their entry. */
    public long appendSeparately(Tx tx, long millis, int count, Bytes records) {
        if (records.size() < SEPARATE_BYTES_MIN) {
            return append(tx, millis, count, records.compact());
        }
        tx.insert(JournalTables.PAYLOADS, key(row.next() + count - 1), records);
        return append(tx, new JournalBatch(row.next(), count, millis, Bytes.EMPTY, records.size()));
    }

    private long append(Tx tx, JournalBatch batch) {
        tx.insert(JournalTables.BATCHES, key(batch.next() - 1), batch);
        save(
                tx,
                new JournalRow(
                        row.first(),
                        batch.next(),
                        row.bytes() + batch.size(),
                        Math.min(row.oldestMillis(), batch.millis())));
        return batch.first();
    }

    /** Uses up a number of an empty journal without storing a record, and returns it. */
    public long skip(Tx tx) {
        Invariant.check(isEmpty(), "a journal has no gaps");
        long number = row.next();
        save(tx, new JournalRow(number + 1, number + 1, 0, Long.MAX_VALUE));
        return number;
    }

    /**
     * Reads whole batches, beginning with the one that has record {@code from} or with the oldest. Stops after {@code
     * countMax} records, and before a further batch would exceed {@code bytesMax}.
     */
    public List<JournalBatch> read(long from, int countMax, int bytesMax) {
        return withRecords(rows(from, countMax, bytesMax));
    }

    /** Reads up to {@link Limits#JOURNAL_READ_BYTES_MAX}, without batches that were appended before a log time. */
    public List<JournalBatch> readSince(long millis, long from, int countMax) {
        List<JournalBatch> rows = rows(from, countMax);
        if (!rows.isEmpty() && rows.get(0).millis() < millis) {
            rows = rows(seek(millis), countMax);
        }
        return withRecords(rows);
    }

    /** When the first batch from a number on was appended; {@link Long#MAX_VALUE} if there is none. */
    public long millisFrom(long number) {
        return rows(number, 1).stream().mapToLong(JournalBatch::millis).min().orElse(Long.MAX_VALUE);
    }

    private List<JournalBatch> withRecords(List<JournalBatch> rows) {
        return rows.stream()
                .map(batch -> batch.lacksRecords()
                        ? batch.withRecords(view.get(JournalTables.PAYLOADS, key(batch.next() - 1))
                                .orElseThrow())
                        : batch)
                .toList();
    }

    private List<JournalBatch> rows(long from, int countMax) {
        return rows(from, countMax, Limits.JOURNAL_READ_BYTES_MAX);
    }

    private List<JournalBatch> rows(long from, int countMax, int bytesMax) {
        long start = Math.max(from, row.first());
        List<JournalBatch> batches = new ArrayList<>();
        long[] bytes = {0};
        Predicate<JournalBatch> take = batch -> {
            bytes[0] += batch.size();
            if (bytes[0] > bytesMax && !batches.isEmpty()) {
                return false;
            }
            batches.add(batch);
            return batch.next() - start < countMax;
        };
        Deque<JournalBatch> tail = tail(start);
        if (tail.isEmpty()) {
            view.scan(
                    JournalTables.BATCHES,
                    key(Math.min(start, row.next())),
                    key(row.next()),
                    (key, batch) -> take.test(batch));
        }
        while (!tail.isEmpty() && take.test(tail.getFirst())) {
            tail.removeFirst();
        }
        return batches;
    }

    /**
     * The batches from a record on, or none if they seem to be more than a few. A reader that keeps up finds them in
     * the write buffer, whereas a scan would open an iterator on the disk.
     */
    private Deque<JournalBatch> tail(long start) {
        Deque<JournalBatch> tail = new ArrayDeque<>();
        long first = row.next();
        while (first > start) {
            JournalBatch batch = view.get(JournalTables.BATCHES, key(first - 1)).orElseThrow();
            tail.addFirst(batch);
            first = batch.first();
            if (first - start > (long) batch.count() * (TAIL_BATCHES - tail.size())) {
                return new ArrayDeque<>();
            }
        }
        return tail;
    }

    /** The number of the first record appended at or after a log time; the next number if there is none. */
    public long seek(long millis) {
        if (millis <= row.oldestMillis()) {
            return row.first();
        }
        long low = row.first();
        long high = row.next();
        while (low < high) {
            JournalBatch middle = rows(low + (high - low) / 2, 1).get(0);
            if (middle.millis() < millis) {
                low = middle.next();
            } else {
                high = middle.first();
            }
        }
        return low;
    }

    /** Removes batches that were appended before a log time, as many as the entry may. */
    public void expire(Tx tx, long horizonMillis, CleanupBudget cleanup) {
        int[] left = {cleanup.limit(Limits.TRIMMED_BATCHES_MAX)};
        trim(tx, batch -> {
            boolean goes = batch.millis() < horizonMillis && left[0]-- > 0;
            if (goes) {
                cleanup.spendPayload(batch.records().size());
            }
            return goes;
        });
    }

    /** Removes a bounded number of batches from the front, as long as they are obsolete. */
    public void trim(Tx tx, Predicate<JournalBatch> obsolete) {
        List<Keys.InLine> keys = new ArrayList<>();
        List<Keys.InLine> payloads = new ArrayList<>();
        long[] bytes = {0};
        long[] oldestMillis = {Long.MAX_VALUE};
        view.scan(JournalTables.BATCHES, key(row.first()), key(row.next()), (key, batch) -> {
            if (keys.size() == Limits.TRIMMED_BATCHES_MAX
                    || bytes[0] >= Limits.TRIMMED_BYTES_MAX
                    || !obsolete.test(batch)) {
                oldestMillis[0] = batch.millis();
                return false;
            }
            keys.add(key);
            if (batch.lacksRecords()) {
                payloads.add(key);
            }
            bytes[0] += batch.size();
            return true;
        });
        if (!keys.isEmpty()) {
            keys.forEach(key -> tx.delete(JournalTables.BATCHES, key));
            payloads.forEach(key -> tx.delete(JournalTables.PAYLOADS, key));
            long first = keys.get(keys.size() - 1).number() + 1;
            save(tx, new JournalRow(first, row.next(), row.bytes() - bytes[0], oldestMillis[0]));
        }
    }

    public JournalSummary summary(String name, long nowMillis) {
        long ageMillis = isEmpty() ? 0 : nowMillis - row.oldestMillis();
        return new JournalSummary(
                name, index, row.next() - 1, row.next() - row.first(), row.bytes(), ageMillis, resource);
    }

    /** Deletes all records, and gives the next one this number. */
    public void reset(Tx tx, long next) {
        delete(tx);
        save(tx, new JournalRow(next, next, 0, Long.MAX_VALUE));
    }

    /** Removes this journal with all its records. */
    public void delete(Tx tx) {
        tx.deleteRange(JournalTables.BATCHES, key(row.first()), key(row.next()));
        tx.deleteRange(JournalTables.PAYLOADS, key(row.first()), key(row.next()));
        tx.delete(JournalTables.JOURNALS, new Keys.InResource(resource, index));
    }

    private void save(Tx tx, JournalRow changed) {
        row = changed;
        tx.put(JournalTables.JOURNALS, new Keys.InResource(resource, index), changed);
    }

    private Keys.InLine key(long number) {
        return new Keys.InLine(resource, index, number);
    }

    /** When a stored record arrived. */
    public long millisOf(long number) {
        return rows(number, 1).get(0).millis();
    }
}
