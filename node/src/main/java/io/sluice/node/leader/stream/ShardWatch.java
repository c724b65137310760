package io.sluice.node.leader.stream;

import io.sluice.node.model.ResourceId;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Wakes the readers that wait for this node's replicas of shards. Thread-safe. */
public final class ShardWatch {
    private final Map<Key, Set<CompletableFuture<Void>>> waiting = new HashMap<>();

    private record Key(ResourceId stream, int shard) {}

    /** Completes with the next change of any of them, or after a time. A reader that stops waiting completes it. */
    @SuppressWarnings("UndefinedEquals") // each waiter is its own future
    public synchronized CompletableFuture<Void> nextChange(ResourceId stream, List<Integer> shards, long millisMax) {
        List<Key> keys = shards.stream().map(shard -> new Key(stream, shard)).toList();
        CompletableFuture<Void> change = new CompletableFuture<>();
        keys.forEach(key ->
                waiting.computeIfAbsent(key, any -> new LinkedHashSet<>()).add(change));
        var unused = change.whenComplete((done, thrown) -> keys.forEach(key -> forget(key, change)));
        return change.completeOnTimeout(null, millisMax, TimeUnit.MILLISECONDS);
    }

    void changed(ResourceId stream, int shard) {
        Set<CompletableFuture<Void>> woken;
        synchronized (this) {
            woken = waiting.remove(new Key(stream, shard));
        }
        if (woken != null) {
            woken.forEach(change -> change.complete(null));
        }
    }

    @SuppressWarnings("CollectionUndefinedEquality") // identity is meant
    private synchronized void forget(Key key, CompletableFuture<Void> change) {
        waiting.computeIfPresent(key, (same, changes) -> changes.remove(change) && changes.isEmpty() ? null : changes);
    }
}
