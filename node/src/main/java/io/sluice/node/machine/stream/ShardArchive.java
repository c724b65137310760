package io.sluice.node.machine.stream;

import io.sluice.node.machine.part.Journal;
import io.sluice.node.machine.work.CleanupBudget;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.ArchivedShard;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.stream.HostedShardsRow;
import io.sluice.node.state.stream.StreamTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The old shards of permanent streams. They never expire, so they leave the lists that every put and every reshard
 * reads, and get rows of their own: in the catalog, and on their tablets.
 */
final class ShardArchive {
    private ShardArchive() {}

    static List<ArchivedShard> read(View catalog, ResourceId stream, int from, int countMax) {
        List<ArchivedShard> shards = new ArrayList<>();
        catalog.scan(
                StreamTables.ARCHIVED,
                new Keys.InResource(stream, from),
                new Keys.InResource(stream, -1L),
                (key, shard) -> shards.add(shard) && shards.size() < countMax);
        return shards;
    }

    static Optional<ShardPlacement> find(View catalog, ResourceId stream, int shard) {
        return catalog.get(StreamTables.ARCHIVED, new Keys.InResource(stream, shard))
                .map(ArchivedShard::shard);
    }

    static boolean isHere(View tablet, ResourceId stream, int shard) {
        return tablet.get(StreamTables.ARCHIVED_HERE, new Keys.InResource(stream, shard))
                .isPresent();
    }

    static void keepHere(Tx tablet, ResourceId stream, int shard) {
        tablet.put(StreamTables.ARCHIVED_HERE, new Keys.InResource(stream, shard), EmptyRow.MARK);
        Journal journal = new Journal(tablet, stream, shard);
        if (!journal.isEmpty()) {
            tablet.put(
                    StreamTables.ARCHIVED_BY_AGE,
                    new Keys.InLine(stream, journal.oldestMillis(), shard),
                    EmptyRow.MARK);
        }
    }

    /** For a stream that is no longer permanent. Trims one shard, and returns the time of the oldest record left. */
    static long trim(Tx tablet, ResourceId stream, long horizonMillis, CleanupBudget cleanup) {
        oldest(tablet, stream).filter(key -> key.line() < horizonMillis).ifPresent(key -> {
            tablet.delete(StreamTables.ARCHIVED_BY_AGE, key);
            new Journal(tablet, stream, (int) key.number()).expire(tablet, horizonMillis, cleanup);
            keepHere(tablet, stream, (int) key.number());
        });
        return oldest(tablet, stream).map(Keys.InLine::line).orElse(Long.MAX_VALUE);
    }

    /** Writes nothing for a stream without such rows, whose tablet may have an earlier format. */
    static void drop(Tx tx, ResourceId stream) {
        Keys.InResource first = new Keys.InResource(stream, 0);
        Keys.InResource end = new Keys.InResource(stream, -1L);
        if (first(tx, StreamTables.ARCHIVED, first, end).isPresent()) {
            tx.deleteRange(StreamTables.ARCHIVED, first, end);
        }
        if (first(tx, StreamTables.ARCHIVED_HERE, first, end).isPresent()) {
            tx.deleteRange(StreamTables.ARCHIVED_HERE, first, end);
            tx.deleteRange(
                    StreamTables.ARCHIVED_BY_AGE, new Keys.InLine(stream, 0, 0), new Keys.InLine(stream, -1L, 0));
        }
    }

    private static Optional<Keys.InLine> oldest(View tablet, ResourceId stream) {
        return first(
                tablet, StreamTables.ARCHIVED_BY_AGE, new Keys.InLine(stream, 0, 0), new Keys.InLine(stream, -1L, 0));
    }

    private static <K extends Comparable<K>> Optional<K> first(View view, Table<K, ?> table, K from, K to) {
        List<K> keys = new ArrayList<>();
        view.scan(table, from, to, (key, row) -> !keys.add(key));
        return keys.stream().findFirst();
    }

    /** Empty unless this tablet has that shard, archived or not. */
    static Optional<HostedShardsRow> hostedWith(View view, ResourceId stream, int shard) {
        return view.get(StreamTables.HOSTED, new Keys.OfResource(stream))
                .filter(hosted -> hosted.shards().contains(shard) || isHere(view, stream, shard));
    }
}
