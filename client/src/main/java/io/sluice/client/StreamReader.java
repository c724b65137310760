package io.sluice.client;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Reads a whole stream through splits and merges. Parents come before their children, so each key stays in order. Not
 * thread-safe.
 */
public final class StreamReader {
    private final BiFunction<String, StartPosition, ShardReader> open;
    private final StartPosition ofChildren;
    private final Deque<ShardReader> readers = new ArrayDeque<>();
    /** For each child, the parents that have not ended. */
    private final Map<String, Set<String>> waiting = new TreeMap<>();
    /** Parents that had expired or closed when reading began. */
    private final Set<String> skipped = new HashSet<>();

    StreamReader(List<ShardInfo> shards, StartPosition position, BiFunction<String, StartPosition, ShardReader> open) {
        this.open = open;
        this.ofChildren = position.isFixed() ? position : StartPosition.oldest();
        List<ShardInfo> wanted = shards.stream()
                .filter(shard -> shard.open() || position.isFixed())
                .toList();
        wanted.forEach(shard -> skipped.addAll(shard.parents()));
        wanted.forEach(shard -> skipped.remove(shard.id()));
        wanted.stream()
                .filter(shard -> skipped.containsAll(shard.parents()))
                .forEach(shard -> readers.add(open.apply(shard.id(), position)));
    }

    /** The next records of one shard, taking the shards in turns; empty if none has any. A failure loses nothing. */
    public List<StreamRecord> poll(int recordsMax) {
        int empty = 0;
        for (openChildren(); empty < readers.size(); openChildren()) {
            ShardReader reader = readers.element();
            List<StreamRecord> records = reader.poll(recordsMax);
            readers.remove();
            if (reader.hasEnded()) {
                reader.children()
                        .forEach((child, parents) -> waiting.computeIfAbsent(child, any -> new HashSet<>(parents))
                                .remove(reader.shardId()));
                empty = 0;
            } else {
                readers.add(reader);
                empty++;
            }
            if (!records.isEmpty()) {
                return records;
            }
        }
        return List.of();
    }

    private void openChildren() {
        for (var children = waiting.entrySet().iterator(); children.hasNext(); ) {
            Map.Entry<String, Set<String>> child = children.next();
            if (skipped.containsAll(child.getValue())) {
                readers.add(open.apply(child.getKey(), ofChildren));
                children.remove();
            }
        }
    }
}
