package io.sluice.node.machine.relocation;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.RowChange;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.Tx;
import io.sluice.node.state.tablet.CopyRow;
import io.sluice.node.state.tablet.OutboxRow;
import io.sluice.node.state.tablet.RelocationRow;
import io.sluice.node.state.tablet.RelocationTables;
import io.sluice.node.state.tablet.RepliesRow;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Passes on every access of one entry, and records what it does to the queue that relocates from this tablet. So no
 * rule of queues knows about relocation. Rows ahead of the scan are only counted: the scan will read them as they are
 * then.
 */
public final class ChangeRecorder implements Tx {
    private final Tx rows;
    private final RelocationRow relocation;
    private final CopyRow.Scan scan;

    /** The last change of each row or range, in the order of those changes. */
    private final Map<Place, RowChange> changes = new LinkedHashMap<>();

    private final List<RowChange> replies = new ArrayList<>();
    private final List<CopyRow.Mark> sent = new ArrayList<>();
    private long unscannedBytes;

    private record Place(int table, Bytes key, Bytes end) {}

    private ChangeRecorder(Tx rows, RelocationRow relocation, CopyRow.Scan scan) {
        this.rows = rows;
        this.relocation = relocation;
        this.scan = scan;
    }

    /** Empty unless the tablet is the source of a relocation. */
    public static Optional<ChangeRecorder> of(Tx rows) {
        return rows.get(RelocationTables.COPY, new Keys.Only())
                .map(copy ->
                        new ChangeRecorder(rows, RelocationTables.last(rows).orElseThrow(), copy.scan()));
    }

    public long relocation() {
        return relocation.number();
    }

    public List<RowChange> changes() {
        return Stream.concat(changes.values().stream(), replies.stream()).toList();
    }

    /** What the queue has put into the outbox. */
    public List<CopyRow.Mark> sent() {
        return sent;
    }

    /** What it has written ahead of the scan. */
    public long unscannedBytes() {
        return unscannedBytes;
    }

    @Override
    public <K extends Comparable<K>, V> Optional<V> get(Table<K, V> table, K key) {
        return rows.get(table, key);
    }

    @Override
    public <K extends Comparable<K>, V> void scan(Table<K, V> table, K from, K to, Visitor<K, V> visitor) {
        rows.scan(table, from, to, visitor);
    }

    @Override
    public <K extends Comparable<K>, V> void put(Table<K, V> table, K key, V row) {
        rows.put(table, key, row);
        written(table, key, row);
    }

    @Override
    public <K extends Comparable<K>, V> void insert(Table<K, V> table, K key, V row) {
        rows.insert(table, key, row);
        written(table, key, row);
    }

    @Override
    public <K extends Comparable<K>, V> void delete(Table<K, V> table, K key) {
        rows.delete(table, key);
        if (isCopied(table, key) && !isAhead(table, key)) {
            record(new RowChange(table.id().number(), RowChange.Kind.DELETE, encode(table, key), Bytes.EMPTY));
        }
    }

    @Override
    public <K extends Comparable<K>, V> void deleteRange(Table<K, V> table, K from, K to) {
        rows.deleteRange(table, from, to);
        if (isCopied(table, from) && !isAhead(table, from)) {
            record(new RowChange(
                    table.id().number(), RowChange.Kind.DELETE_RANGE, encode(table, from), encode(table, to)));
        }
    }

    private <K extends Comparable<K>, V> void written(Table<K, V> table, K key, V row) {
        if (row instanceof RepliesRow kept && key instanceof Keys.OfNumber entry) {
            if (CopyScan.hasReachedReplies(scan)) {
                replies.addAll(CopyScan.repliesOf(relocation.resource(), entry, kept));
            }
        } else if (row instanceof OutboxRow outbox && key instanceof Keys.InTablet place) {
            if (isFromQueue(outbox.message())) {
                sent.add(new CopyRow.Mark(place.tablet(), place.number()));
            }
        } else if (isCopied(table, key)) {
            RowChange change = CopiedTables.put(table, key, row);
            if (isAhead(table, key)) {
                unscannedBytes += change.bytes();
            } else {
                record(change);
            }
        }
    }

    private boolean isFromQueue(OutboxMessage message) {
        ResourceId queue = relocation.resource();
        return switch (message) {
            case OutboxMessage.Message moved -> moved.from().equals(queue);
            case OutboxMessage.OfOutput output -> output.from().equals(queue);
            case OutboxMessage.Moving moving -> moving.queue().equals(queue);
            case OutboxMessage.Link link -> link.source().equals(queue);
            case OutboxMessage.Expired expired -> expired.queue().equals(queue);
            case OutboxMessage.CopyPart _, OutboxMessage.DiscardCopy _ -> false;
        };
    }

    private boolean isCopied(Table<?, ?> table, Object key) {
        return key instanceof Keys.Owned owned
                && owned.resource().equals(relocation.resource())
                && CopiedTables.BODY.contains(table);
    }

    private <K extends Comparable<K>> boolean isAhead(Table<K, ?> table, K key) {
        return CopyScan.isAhead(scan, CopiedTables.BODY.indexOf(table), encode(table, key));
    }

    private void record(RowChange change) {
        Place place = new Place(
                change.table(),
                change.key(),
                change.kind() == RowChange.Kind.DELETE_RANGE ? change.value() : Bytes.EMPTY);
        changes.remove(place);
        changes.put(place, change);
    }

    private static <K extends Comparable<K>> Bytes encode(Table<K, ?> table, K key) {
        return new Bytes(table.keys().encode(key));
    }
}
