package io.sluice.node.machine.part;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.command.TabletReply;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.CipherFrames;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.catalog.AccessKey;
import io.sluice.node.model.catalog.KeyUse;
import io.sluice.node.model.stream.TierBlock;
import io.sluice.node.state.DamagedRowException;
import io.sluice.node.state.KeyCodec;
import io.sluice.node.state.Table;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.journal.JournalTables;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.ScheduleTables;
import io.sluice.node.state.stream.StreamTables;
import io.sluice.node.state.tablet.TabletTables;
import io.sluice.node.state.topic.TopicTables;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Finds the keys that a tablet's rows need. It reads every payload: a schedule, a topic and a move copy a payload as it
 * is, so the age of a row does not tell its key.
 */
public final class KeySearch {
    /** From this table on, rows can arrive with a payload that was stored elsewhere before. */
    public static final int FIRST_OF_COPIES = 5;

    private static final int USES_MAX = 1_000;
    private static final long STEP_BYTES = 256 << 10;
    private static final long ROW_BYTES = 1 << 10;
    private static final int KEY_BYTES = 24;
    private static final ResourceId CLUSTER = new ResourceId(0);

    /** Sources come before the tables that their payloads go to. */
    private static final List<Searched<?, ?>> TABLES = List.of(
            new Searched<>(
                    CatalogTables.ACCESS_KEYS,
                    (search, key, row) -> search.add(
                            row.sealing() == AccessKey.Sealing.DATA_KEY ? row.secret() : Bytes.EMPTY,
                            CLUSTER,
                            "access keys")),
            new Searched<>(
                    ScheduleTables.MESSAGES,
                    (search, key, row) -> search.add(row.payload(), key.resource(), "schedules")),
            new Searched<>(
                    StreamTables.PIECES, (search, key, row) -> search.add(row, key.resource(), "unfinished puts")),
            new Searched<>(
                    JournalTables.BATCHES,
                    (search, key, row) -> search.add(row.records(), key.resource(), "stored data")),
            new Searched<>(
                    JournalTables.PAYLOADS, (search, key, row) -> search.add(row, key.resource(), "stored data")),
            new Searched<>(StreamTables.BLOCKS, (search, key, row) -> search.add(row, key.resource())),
            new Searched<>(
                    TopicTables.SHARED_PAYLOADS,
                    (search, key, row) -> search.add(row.records(), key.resource(), "deliveries")),
            new Searched<>(
                    TopicTables.OUTBOUND_MESSAGES,
                    (search, key, row) -> search.add(row.records(), key.resource(), "deliveries")),
            new Searched<>(
                    QueueTables.MESSAGES, (search, key, row) -> search.add(row.payload(), key.resource(), "messages")),
            new Searched<>(TabletTables.OUTBOX, (search, key, row) -> {
                if (row.message() instanceof OutboxMessage.Message moving) {
                    search.add(moving.snapshot().payload(), moving.to(), "messages");
                } else if (row.message() instanceof OutboxMessage.OfOutput waiting) {
                    search.add(waiting.output().payload(), waiting.to(), "outputs on their way");
                }
            }));

    /** The number of the last table. Its outputs go to the journals of topics, which come before it. */
    public static final int OUTBOX = TABLES.size() - 1;

    private final Set<KeyUse> uses = new LinkedHashSet<>();
    private final BooleanSupplier goesOn;
    private long bytes;
    private long stepBytes;
    private Optional<Bytes> stop = Optional.empty();

    private interface Reader<K, V> {
        void read(KeySearch search, K key, V row);
    }

    private record Searched<K extends Comparable<K>, V>(Table<K, V> table, Reader<K, V> reader) {}

    private KeySearch(BooleanSupplier goesOn) {
        this.goesOn = goesOn;
    }

    /** Searches until the end, or until it must not go on. */
    public static Reply step(TabletQuery.KeyUses query, View view, BooleanSupplier goesOn) {
        KeySearch search = new KeySearch(goesOn);
        for (int table = query.table(); table < TABLES.size(); table++) {
            try {
                search.scan(view, TABLES.get(table), table == query.table() ? query.from() : Bytes.EMPTY);
            } catch (DamagedRowException e) {
                return new Reply.Rejected(RejectionCode.RECORDS_DAMAGED);
            }
            if (search.stop.isPresent()) {
                return new TabletReply.KeyUses(List.copyOf(search.uses), search.bytes, table, search.stop.get());
            }
        }
        return new TabletReply.KeyUses(List.copyOf(search.uses), search.bytes, -1, Bytes.EMPTY);
    }

    /** The keys of all rows, or {@link KeyUse#ANY}. Takes as long as reading them all. */
    public static SortedSet<String> all(View view) {
        SortedSet<String> keys = new TreeSet<>();
        for (TabletQuery.KeyUses next = new TabletQuery.KeyUses(0, Bytes.EMPTY); next.table() >= 0; ) {
            if (!(step(next, view, () -> true) instanceof TabletReply.KeyUses found)) {
                keys.add(KeyUse.ANY);
                return keys;
            }
            found.uses().forEach(use -> keys.add(use.key()));
            next = new TabletQuery.KeyUses(found.table(), found.from());
        }
        return keys;
    }

    private <K extends Comparable<K>, V> void scan(View view, Searched<K, V> searched, Bytes from) {
        KeyCodec<K> keys = searched.table.keys();
        byte[] highest = new byte[KEY_BYTES];
        Arrays.fill(highest, (byte) 0xff);
        view.scan(
                searched.table,
                keys.decode(from.size() == 0 ? new byte[KEY_BYTES] : from.array()),
                keys.decode(highest),
                (key, row) -> {
                    if (stepBytes >= STEP_BYTES) {
                        stepBytes = 0;
                        if (uses.size() >= USES_MAX || !goesOn.getAsBoolean()) {
                            stop = Optional.of(new Bytes(keys.encode(key)));
                            return false;
                        }
                    }
                    stepBytes += ROW_BYTES;
                    searched.reader.read(this, key, row);
                    return true;
                });
    }

    private void add(Bytes payload, ResourceId resource, String rows) {
        bytes += payload.size();
        stepBytes += payload.size();
        CipherFrames.forEachKey(payload, key -> uses.add(new KeyUse(key, resource, rows)));
    }

    private void add(TierBlock block, ResourceId stream) {
        if (block.keys().isEmpty()) {
            uses.add(new KeyUse(KeyUse.ANY, stream, "tiered records of an earlier release, until 'sluice tier check'"));
        }
        block.keys().stream()
                .filter(key -> !key.isEmpty())
                .forEach(key -> uses.add(new KeyUse(key, stream, "tiered records")));
    }
}
