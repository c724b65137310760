package io.sluice.node.worker.handler;

import io.sluice.node.worker.handler.RequestFormat.ItemKey;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The first items of the batches that a handler has refused as if it were overloaded. One of them may itself be the
 * cause, so each is tried alone, stays away longer each time, and in the end fails. Not thread-safe.
 */
final class RefusedItems {
    private static final Duration GRACE = Duration.ofMinutes(15);
    private static final int KEPT_MAX = 256;

    /** The most that the time between two refusals counts: the pipe may have been paused, or the handler away. */
    private static final Duration GAP_MAX = Duration.ofMinutes(5);

    /** By item; those that were refused last come last. */
    private final Map<String, Refusals> refusals = new LinkedHashMap<>();

    private record Refusals(long totalNanos, long lastNanos) {}

    /** How many items of a batch to send: a refused one alone, and otherwise those before it. */
    int sendable(List<ItemKey> items) {
        int others = (int) items.stream()
                .takeWhile(item -> !refusals.containsKey(item.id()))
                .count();
        return Math.max(1, others);
    }

    /** Notes a refusal. Returns for how long the item has been refused; empty if that is too long for an overload. */
    Optional<Duration> refused(String id, long nowNanos) {
        long totalNanos = Optional.ofNullable(refusals.remove(id))
                .map(before -> before.totalNanos() + Math.min(GAP_MAX.toNanos(), nowNanos - before.lastNanos()))
                .orElse(0L);
        refusals.put(id, new Refusals(totalNanos, nowNanos));
        if (refusals.size() > KEPT_MAX) {
            refusals.remove(refusals.keySet().iterator().next());
        }
        return Optional.of(Duration.ofNanos(totalNanos)).filter(time -> time.compareTo(GRACE) < 0);
    }

    void taken(String id) {
        refusals.remove(id);
    }
}
