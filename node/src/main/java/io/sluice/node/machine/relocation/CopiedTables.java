package io.sluice.node.machine.relocation;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.RowChange;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.journal.JournalTables;
import io.sluice.node.state.queue.FifoTables;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.ScheduleTables;
import io.sluice.node.state.queue.TenantTables;
import io.sluice.node.state.queue.TraceTables;
import io.sluice.node.state.sendkey.SendKeyTables;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The tables that hold a queue. Each of their keys begins with its id, so its rows are copied as they are. */
public final class CopiedTables {
    public static final List<Table<?, ?>> ALL = Stream.<List<Table<?, ?>>>of(
                    QueueTables.ALL,
                    FifoTables.ALL,
                    SendKeyTables.ALL,
                    TenantTables.ALL,
                    ScheduleTables.ALL,
                    TraceTables.ALL,
                    List.of(JournalTables.CURSORS))
            .flatMap(List::stream)
            .toList();

    /**
     * Those with one row for each queue: its settings and counters. Rules, duties and reports find a queue by them, so
     * they come with the last part, and until then the target does not see the queue.
     */
    private static final List<Table<?, ?>> HEADS =
            ALL.stream().filter(table -> table.keys().equals(Keys.OF_RESOURCE)).toList();

    /** The others, which are copied while the queue runs. */
    static final List<Table<?, ?>> BODY =
            ALL.stream().filter(table -> !HEADS.contains(table)).toList();

    /** As long as the longest key that consists of numbers. */
    private static final int NUMBERS_BYTES = 4 * Long.BYTES;

    private CopiedTables() {}

    public static boolean hasQueue(View view, ResourceId queue) {
        return view.get(QueueTables.SETTINGS, new Keys.OfResource(queue)).isPresent();
    }

    public static List<RowChange> heads(View view, ResourceId queue) {
        return HEADS.stream()
                .flatMap(table -> head(view, table, queue).stream())
                .toList();
    }

    /** Makes a change on the target. It overwrites, because a row may come twice. */
    public static void apply(Tx tx, RowChange change) {
        apply(
                tx,
                ALL.stream()
                        .filter(table -> table.id().number() == change.table())
                        .findFirst()
                        .orElseThrow(() -> new IllegalStateException("table " + change.table() + " is not copied")),
                change);
    }

    /** Deletes all rows of a queue, even if they are only some of them. */
    public static void drop(Tx tx, ResourceId queue) {
        HEADS.forEach(table -> deleteHead(tx, table, queue));
        BODY.forEach(table -> deleteRange(tx, table, queue));
        Routes.drop(tx, queue);
    }

    static <K extends Comparable<K>, V> RowChange put(Table<K, V> table, K key, V row) {
        return new RowChange(
                table.id().number(),
                RowChange.Kind.PUT,
                new Bytes(table.keys().encode(key)),
                new Bytes(table.rows().encode(row)));
    }

    static <K extends Comparable<K>> K firstKey(Table<K, ?> table, ResourceId queue) {
        int length = table.keys().equals(Keys.TEXT_IN) ? Long.BYTES : NUMBERS_BYTES;
        return table.keys()
                .decode(ByteBuffer.allocate(length).putLong(queue.value()).array());
    }

    static <K extends Comparable<K>> K endKey(Table<K, ?> table, ResourceId queue) {
        return firstKey(table, new ResourceId(queue.value() + 1));
    }

    private static <K extends Comparable<K>, V> Optional<RowChange> head(
            View view, Table<K, V> table, ResourceId queue) {
        K key = firstKey(table, queue);
        return view.get(table, key).map(row -> put(table, key, row));
    }

    private static <K extends Comparable<K>, V> void apply(Tx tx, Table<K, V> table, RowChange change) {
        K key = table.keys().decode(change.key().array());
        switch (change.kind()) {
            case PUT -> tx.put(table, key, table.rows().decode(change.value().array()));
            case DELETE -> tx.delete(table, key);
            case DELETE_RANGE ->
                tx.deleteRange(table, key, table.keys().decode(change.value().array()));
        }
    }

    private static <K extends Comparable<K>> void deleteHead(Tx tx, Table<K, ?> table, ResourceId queue) {
        tx.delete(table, firstKey(table, queue));
    }

    private static <K extends Comparable<K>> void deleteRange(Tx tx, Table<K, ?> table, ResourceId queue) {
        tx.deleteRange(table, firstKey(table, queue), endKey(table, queue));
    }
}
