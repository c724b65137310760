package io.sluice.node.cluster.routing;

import io.sluice.node.command.codec.QueryCodec;
import io.sluice.node.model.Limits;
import io.sluice.peer.v1.ForwardRequest;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A peer's queries whose large responses found no room in its queue. One heartbeat confirms a whole burst of reads, so
 * they complete together, and their size is known only then. Such a response is dropped, and its query runs once more
 * when that many bytes can be reserved. This is safe because a query changes nothing. The peer limits the number of
 * its calls. Thread-safe.
 */
final class PostponedQueries {
    /** Smaller responses are never postponed, so ordinary queries do not wait for the readers of a backlog. */
    private static final int SMALL_RESPONSE_BYTES_MAX = 64 << 10;

    private final long bytesMax;
    private final LongSupplier queuedBytes;

    /**
     * By type of query, and then by correlation, oldest first. The types take turns, so that received messages,
     * whose visibility timeout is running, do not wait for all readers of streams.
     */
    private final Map<Class<?>, Map<Long, Postponed>> waiting = new LinkedHashMap<>();

    private long reservedBytes;

    /** A query, and the bytes to reserve for its next response. */
    record Postponed(ForwardRequest request, int responseBytes) {}

    /** Large responses have room while the queued and the reserved bytes are less than {@code bytesMax}. */
    PostponedQueries(long bytesMax, LongSupplier queuedBytes) {
        this.bytesMax = bytesMax;
        this.queuedBytes = queuedBytes;
    }

    /** Keeps a query whose response has no room, or would overtake others. Returns whether it did. */
    synchronized boolean postponeIfNoRoom(ForwardRequest query, int responseBytes) {
        if (responseBytes <= SMALL_RESPONSE_BYTES_MAX || (waiting.isEmpty() && hasRoom())) {
            return false;
        }
        // A read of a shard can grow to that limit while it waits.
        int expectedBytes = Math.max(responseBytes, Limits.JOURNAL_READ_BYTES_MAX);
        waiting.computeIfAbsent(QueryCodec.decode(query.getQuery()).getClass(), type -> new LinkedHashMap<>())
                .put(query.getCorrelation(), new Postponed(query, expectedBytes));
        return true;
    }

    /** Takes the query whose turn it is if there is room, and reserves its bytes until {@link #release}. */
    synchronized Optional<Postponed> reserveNext() {
        if (waiting.isEmpty() || !hasRoom()) {
            return Optional.empty();
        }
        Map.Entry<Class<?>, Map<Long, Postponed>> turn = removeFirst(waiting);
        Postponed next = removeFirst(turn.getValue()).getValue();
        if (!turn.getValue().isEmpty()) {
            waiting.put(turn.getKey(), turn.getValue());
        }
        reservedBytes += next.responseBytes();
        return Optional.of(next);
    }

    synchronized void release(Postponed answered) {
        reservedBytes -= answered.responseBytes();
    }

    /** Returns whether the query was waiting. */
    synchronized boolean remove(long correlation) {
        for (Map<Long, Postponed> ofOneType : waiting.values()) {
            if (ofOneType.remove(correlation) != null) {
                waiting.values().removeIf(Map::isEmpty);
                return true;
            }
        }
        return false;
    }

    synchronized boolean isEmpty() {
        return waiting.isEmpty();
    }

    synchronized void clear() {
        waiting.clear();
    }

    private boolean hasRoom() {
        return queuedBytes.getAsLong() + reservedBytes < bytesMax;
    }

    private static <K, V> Map.Entry<K, V> removeFirst(Map<K, V> ordered) {
        Iterator<Map.Entry<K, V>> entries = ordered.entrySet().iterator();
        Map.Entry<K, V> first = Map.Entry.copyOf(entries.next());
        entries.remove();
        return first;
    }
}
