package io.sluice.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * Reads a whole stream through splits and merges. Parents come before their children, so each key stays in order. Not
 * thread-safe.
 */
public final class StreamReader {
    private final BiFunction<String, StartPosition, ShardReader> open;
    private final LongPolls longPolls;
    private final StartPosition ofChildren;
    private final Deque<ShardReader> readers = new ArrayDeque<>();
    /** For each child, the parents that have not ended. */
    private final Map<String, Set<String>> waiting = new TreeMap<>();
    /** Parents that had expired or closed when reading began. */
    private final Set<String> skipped = new HashSet<>();

    StreamReader(PromptCalls calls, String stream, List<ShardInfo> shards, StartPosition position) {
        this.open = (shardId, from) -> new ShardReader(calls, stream, shardId, from);
        this.longPolls = new LongPolls(calls);
        this.ofChildren = position.isFixed() ? position : StartPosition.oldest();
        List<ShardInfo> wanted = shards.stream()
                .filter(shard -> shard.open() || position.isFixed())
                .toList();
        wanted.forEach(shard -> skipped.addAll(shard.parents()));
        wanted.forEach(shard -> skipped.remove(shard.id()));
        wanted.stream()
                .filter(shard -> skipped.containsAll(shard.parents()))
                .forEach(shard -> add(open.apply(shard.id(), position)));
    }

    /** The next records of one shard, taking the shards in turns; empty if none has any. A failure loses nothing. */
    public List<StreamRecord> poll(int recordsMax) {
        int empty = 0;
        for (openChildren(); empty < readers.size(); openChildren()) {
            ShardReader reader = readers.element();
            List<StreamRecord> records = reader.poll(recordsMax);
            readers.add(readers.remove());
            empty = reader.hasEnded() ? 0 : empty + 1;
            if (!records.isEmpty()) {
                return records;
            }
        }
        return List.of();
    }

    /**
     * Waits on all shards at once, and returns as soon as any have records; empty if the time is over first. That takes
     * far fewer calls than polling the shards in turns, but the result may lack the newest records. A failure loses
     * nothing.
     */
    public List<StreamRecord> poll(int recordsMax, Duration wait) {
        long waitNanos = TimeUnit.NANOSECONDS.convert(wait);
        long startNanos = System.nanoTime();
        Optional<List<StreamRecord>> records;
        do {
            openChildren();
            records = longPolls.next(recordsMax, waitNanos - (System.nanoTime() - startNanos));
        } while (records.filter(List::isEmpty).isPresent() && System.nanoTime() - startNanos < waitNanos);
        return records.orElse(List.of());
    }

    /** Replaces the shards that have ended with those children whose parents have all ended. */
    private void openChildren() {
        readers.stream().filter(ShardReader::hasEnded).forEach(this::release);
        readers.removeIf(ShardReader::hasEnded);
        for (var children = waiting.entrySet().iterator(); children.hasNext(); ) {
            Map.Entry<String, Set<String>> child = children.next();
            if (skipped.containsAll(child.getValue())) {
                add(open.apply(child.getKey(), ofChildren));
                children.remove();
            }
        }
    }

    private void release(ShardReader parent) {
        parent.children()
                .forEach((child, parents) -> waiting.computeIfAbsent(child, any -> new HashSet<>(parents))
                        .remove(parent.shardId()));
    }

    private void add(ShardReader reader) {
        readers.add(reader);
        longPolls.add(reader);
    }
}
