package io.sluice.node.machine.part;

import io.sluice.node.command.Bytes;
import io.sluice.node.command.JournalBatch;
import io.sluice.node.command.JournalSummary;
import io.sluice.node.model.Invariant;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.journal.JournalRow;
import io.sluice.node.state.journal.JournalTables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Numbered records that are appended at the end and trimmed from the front: a shard, or the undelivered messages of a
 * topic. Numbers begin at 1 and have no gaps, and times never go back. An instance serves one command or query.
 */
public final class Journal {
    private static final JournalRow EMPTY = new JournalRow(1, 1, 0, Long.MAX_VALUE);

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
        JournalBatch batch = new JournalBatch(row.next(), count, millis, records);
        tx.insert(JournalTables.BATCHES, key(batch.next() - 1), batch);
        save(
                tx,
                new JournalRow(
                        row.first(), batch.next(), row.bytes() + records.size(), Math.min(row.oldestMillis(), millis)));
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
     * countMax} records, and before a further batch would exceed {@link Limits#JOURNAL_READ_BYTES_MAX}.
     */
    public List<JournalBatch> read(long from, int countMax) {
        long start = Math.max(from, row.first());
        List<JournalBatch> batches = new ArrayList<>();
        long[] bytes = {0};
        view.scan(JournalTables.BATCHES, key(Math.min(start, row.next())), key(row.next()), (key, batch) -> {
            bytes[0] += batch.records().size();
            if (bytes[0] > Limits.JOURNAL_READ_BYTES_MAX && !batches.isEmpty()) {
                return false;
            }
            batches.add(batch);
            return batch.next() - start < countMax;
        });
        return batches;
    }

    /** The number of the first record appended at or after a log time; the next number if there is none. */
    public long seek(long millis) {
        if (millis <= row.oldestMillis()) {
            return row.first();
        }
        long low = row.first();
        long high = row.next();
        while (low < high) {
            JournalBatch middle = read(low + (high - low) / 2, 1).get(0);
            if (middle.millis() < millis) {
                low = middle.next();
            } else {
                high = middle.first();
            }
        }
        return low;
    }

    /** Removes a bounded number of batches from the front, as long as they are obsolete. */
    public void trim(Tx tx, Predicate<JournalBatch> obsolete) {
        List<Keys.InLine> keys = new ArrayList<>();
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
            bytes[0] += batch.records().size();
            return true;
        });
        if (!keys.isEmpty()) {
            keys.forEach(key -> tx.delete(JournalTables.BATCHES, key));
            long first = keys.get(keys.size() - 1).number() + 1;
            save(tx, new JournalRow(first, row.next(), row.bytes() - bytes[0], oldestMillis[0]));
        }
    }

    public JournalSummary summary(String name, long nowMillis) {
        long ageMillis = isEmpty() ? 0 : nowMillis - row.oldestMillis();
        return new JournalSummary(name, index, row.next() - 1, row.next() - row.first(), row.bytes(), ageMillis);
    }

    /** Deletes all records, and gives the next one this number. */
    public void reset(Tx tx, long next) {
        tx.deleteRange(JournalTables.BATCHES, key(row.first()), key(row.next()));
        save(tx, new JournalRow(next, next, 0, Long.MAX_VALUE));
    }

    private void save(Tx tx, JournalRow changed) {
        row = changed;
        tx.put(JournalTables.JOURNALS, new Keys.InResource(resource, index), changed);
    }

    private Keys.InLine key(long number) {
        return new Keys.InLine(resource, index, number);
    }
}
