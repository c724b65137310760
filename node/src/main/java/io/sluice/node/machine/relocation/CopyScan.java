package io.sluice.node.machine.relocation;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.RowChange;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.View;
import io.sluice.node.state.tablet.CopyRow;
import io.sluice.node.state.tablet.ExecutedRequestsRow;
import io.sluice.node.state.tablet.FormatRow;
import io.sluice.node.state.tablet.RepliesRow;
import io.sluice.node.state.tablet.TabletTables;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Gatherers;

/**
 * One step through what a relocating queue had before: its rows, then the kept replies to its calls, then the hashes of
 * the requests whose replies are gone. A reply that becomes a hash meanwhile is therefore found in one form at least.
 * Hashes do not tell their queue, so the target gets all.
 */
public final class CopyScan {
    private static final int REPLIES = CopiedTables.BODY.size();
    private static final int OWN_HASHES = REPLIES + 1;
    private static final int END = REPLIES + 3;

    /** A step ends after so many rows or kept replies, or when it has filled a part. */
    private static final int VISITED_MAX = 4_000;

    private static final int HASHES_PER_CHANGE = 4_096;

    private final View view;
    private final ResourceId queue;
    private final List<RowChange> changes = new ArrayList<>();
    private int table;
    private Bytes key;
    private long sinceIndex;
    private long copiedBytes;
    private int stepBytes;
    private int visited;

    /** Runs a step in the entry with this index. */
    public CopyScan(View view, ResourceId queue, CopyRow.Scan from, long index) {
        this.view = view;
        this.queue = queue;
        table = from.table();
        key = from.key();
        sinceIndex = from.sinceIndex();
        copiedBytes = from.copiedBytes();
        while (table < END && !awaitsOldReplies(view, position()) && scanTable()) {
            table++;
            key = Bytes.EMPTY;
            sinceIndex = index;
        }
    }

    public static boolean hasEnded(CopyRow.Scan scan) {
        return scan.table() == END;
    }

    /** Replies of an earlier format do not name their queue. They become hashes within two minutes. */
    public static boolean awaitsOldReplies(View view, CopyRow.Scan scan) {
        boolean[] found = {false};
        if (scan.table() == REPLIES) {
            long raised = view.get(TabletTables.FORMAT, new Keys.Only())
                    .map(FormatRow::index)
                    .orElse(0L);
            view.scan(TabletTables.REPLIES, new Keys.OfNumber(0), new Keys.OfNumber(raised + 1), (entry, row) -> {
                found[0] = true;
                return false;
            });
        }
        return found[0];
    }

    /** Whether the scan will still come to a row of the queue, whose table has this position. */
    static boolean isAhead(CopyRow.Scan scan, int table, Bytes key) {
        return table > scan.table()
                || (table == scan.table()
                        && Arrays.compareUnsigned(key.array(), scan.key().array()) >= 0);
    }

    /** Whether the scan leaves the replies of new entries out. */
    public static boolean hasReachedReplies(CopyRow.Scan scan) {
        return scan.table() >= REPLIES;
    }

    /** One change for each reply to a call of the queue, because those of an entry may not fit one part. */
    static List<RowChange> repliesOf(ResourceId queue, Keys.OfNumber entry, RepliesRow row) {
        return row.replies().stream()
                .filter(kept -> kept.addressee().equals(Optional.of(queue)))
                .map(kept -> CopiedTables.put(TabletTables.REPLIES, entry, new RepliesRow(row.millis(), List.of(kept))))
                .toList();
    }

    public List<RowChange> changes() {
        return changes;
    }

    public CopyRow.Scan position() {
        return new CopyRow.Scan(table, key, sinceIndex, copiedBytes);
    }

    /** Returns whether the table has ended. */
    private boolean scanTable() {
        if (table < REPLIES) {
            return scanRows(CopiedTables.BODY.get(table));
        }
        Keys.OfNumber first = new Keys.OfNumber(0);
        Keys.OfNumber end = new Keys.OfNumber(sinceIndex + 1);
        if (table == REPLIES) {
            return scan(TabletTables.REPLIES, first, end, (entry, row) -> {
                visited += row.replies().size();
                return repliesOf(queue, entry, row);
            });
        }
        return table == OWN_HASHES
                ? scan(TabletTables.EXECUTED_REQUESTS, first, end, CopyScan::hashesOf)
                : scan(TabletTables.INHERITED_REQUESTS, first, new Keys.OfNumber(-1L), CopyScan::hashesOf);
    }

    private <K extends Comparable<K>, V> boolean scanRows(Table<K, V> rows) {
        return scan(rows, CopiedTables.firstKey(rows, queue), CopiedTables.endKey(rows, queue), (at, row) -> {
            RowChange change = CopiedTables.put(rows, at, row);
            copiedBytes += change.value().size();
            return List.of(change);
        });
    }

    private <K extends Comparable<K>, V> boolean scan(
            Table<K, V> scanned, K first, K end, BiFunction<K, V, List<RowChange>> copy) {
        K from = key.size() == 0 ? first : scanned.keys().decode(key.array());
        key = Bytes.EMPTY;
        view.scan(scanned, from, end, (at, row) -> {
            if (visited++ >= VISITED_MAX || stepBytes >= Limits.OUTBOX_BATCH_BYTES_MAX) {
                key = new Bytes(scanned.keys().encode(at));
                return false;
            }
            for (RowChange change : copy.apply(at, row)) {
                changes.add(change);
                stepBytes += change.bytes();
            }
            return true;
        });
        return key.size() == 0;
    }

    private static List<RowChange> hashesOf(Keys.OfNumber at, ExecutedRequestsRow row) {
        return row.hashes().stream()
                .gather(Gatherers.windowFixed(HASHES_PER_CHANGE))
                .map(some -> CopiedTables.put(
                        TabletTables.INHERITED_REQUESTS, at, new ExecutedRequestsRow(row.millis(), some)))
                .toList();
    }
}
