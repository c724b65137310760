package io.sluice.node.edge.stream.read;

import io.sluice.node.model.ResourceId;
import java.util.HashMap;
import java.util.Map;

/** The limits of Kinesis on GetRecords, counted by each node for itself: five calls and 2 MiB a second for a shard. */
final class ReadLimits {
    private static final long SECOND_MILLIS = 1_000;
    private static final long CALL_MILLIS = SECOND_MILLIS / 5;
    private static final long BYTES_PER_SECOND = 2 << 20;
    private static final int SHARDS_MAX = 50_000;

    private final Map<Key, Long> busyMillis = new HashMap<>();

    private record Key(ResourceId stream, int shard) {}

    /** Counts a call unless it is refused. */
    synchronized boolean admit(ResourceId stream, int shard, long nowMillis) {
        Key key = new Key(stream, shard);
        long busy = Math.max(nowMillis, busyMillis.getOrDefault(key, 0L)) + CALL_MILLIS;
        if (busy > nowMillis + SECOND_MILLIS) {
            return false;
        }
        if (busyMillis.size() >= SHARDS_MAX) {
            busyMillis.clear();
        }
        busyMillis.put(key, busy);
        return true;
    }

    synchronized void charge(ResourceId stream, int shard, long bytes) {
        busyMillis.computeIfPresent(
                new Key(stream, shard),
                (key, busy) -> busy + Math.max(0, bytes * SECOND_MILLIS / BYTES_PER_SECOND - CALL_MILLIS));
    }
}
