package io.sluice.node.storage;

import io.sluice.node.model.Bytes;
import io.sluice.node.state.DamagedRowException;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.View;
import io.sluice.node.state.journal.JournalTables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads segment files outside the store's lock, so that a slow disk read does not block applying entries. The first
 * pass collects the keys and returns empty values; after {@link #load} the second pass returns the records, which never
 * change. A record that only the second pass asks for is read under the lock.
 */
final class DeferredPayloads {
    private final Predicate<Keys.InLine> buffered;
    private final List<Keys.InLine> wanted = new ArrayList<>();
    private final Map<Keys.InLine, Bytes> loaded = new HashMap<>();
    private boolean firstPass = true;

    /** {@code buffered} tells whether a write buffer has the row or its deletion. */
    DeferredPayloads(Predicate<Keys.InLine> buffered) {
        this.buffered = buffered;
    }

    /** Whether the first pass got all that it asked for. */
    boolean isComplete() {
        return wanted.isEmpty();
    }

    void load(Function<Keys.InLine, Optional<Bytes>> disk) {
        firstPass = false;
        try {
            wanted.forEach(key -> disk.apply(key).ifPresent(row -> loaded.put(key, row)));
        } catch (DamagedRowException damaged) {
            // The second pass meets it again, where the reader expects it, unless its records have just expired.
        }
    }

    View over(View rows) {
        return new View() {
            @Override
            @SuppressWarnings("unchecked") // the table's rows are bytes
            public <K extends Comparable<K>, V> Optional<V> get(Table<K, V> table, K key) {
                return table.id() == JournalTables.PAYLOADS.id()
                        ? (Optional<V>) payload(rows, (Keys.InLine) key)
                        : rows.get(table, key);
            }

            @Override
            public <K extends Comparable<K>, V> void scan(Table<K, V> table, K from, K to, Visitor<K, V> visitor) {
                rows.scan(table, from, to, visitor);
            }
        };
    }

    private Optional<Bytes> payload(View rows, Keys.InLine key) {
        if (firstPass && !buffered.test(key)) {
            wanted.add(key);
            return Optional.of(Bytes.EMPTY);
        }
        return Optional.ofNullable(loaded.get(key)).or(() -> rows.get(JournalTables.PAYLOADS, key));
    }
}
