package io.sluice.node.edge.pipe.handler;

import io.sluice.node.edge.pipe.handler.RequestFormat.ItemKey;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The first items of the batches that a handler has refused as if it were overloaded. One of them may itself be the
 * cause, so each is tried alone, stays away longer each time, and in the end fails. Not thread-safe.
 */
final class RefusedItems {
    private static final Duration GRACE = Duration.ofMinutes(15);
    private static final int KEPT_MAX = 256;

    /** When each was first refused; those that were refused last come last. */
    private final Map<String, Long> sinceNanos = new LinkedHashMap<>();

    /** How many items of a batch to send: a refused one alone, and otherwise those before it. */
    int sendable(List<ItemKey> items) {
        int others = (int) items.stream()
                .takeWhile(item -> !sinceNanos.containsKey(item.id()))
                .count();
        return Math.max(1, others);
    }

    /** Notes a refusal. Returns the time since the item's first one; empty if that is too long for an overload. */
    Optional<Duration> refused(String id, long nowNanos) {
        long firstNanos = Objects.requireNonNullElse(sinceNanos.remove(id), nowNanos);
        sinceNanos.put(id, firstNanos);
        if (sinceNanos.size() > KEPT_MAX) {
            sinceNanos.remove(sinceNanos.keySet().iterator().next());
        }
        return Optional.of(Duration.ofNanos(nowNanos - firstNanos)).filter(time -> time.compareTo(GRACE) < 0);
    }

    void taken(String id) {
        sinceNanos.remove(id);
    }
}
