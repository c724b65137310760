package io.sluice.node.raft.log;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Remembers where backups will go on reading a tablet's log, so that it is not purged before. Thread-safe. */
public final class LogReaders {
    static final int READERS_MAX = 8;
    static final long SILENT_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

    private final LongSupplier nanoClock;
    private final Map<String, Position> readers = new LinkedHashMap<>();

    private record Position(long next, long heardNanos) {}

    LogReaders(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    public synchronized void needs(String reader, long next) {
        readers.remove(reader);
        readers.put(reader, new Position(next, nanoClock.getAsLong()));
        if (readers.size() > READERS_MAX) {
            readers.remove(readers.keySet().iterator().next());
        }
    }

    /** {@link Long#MAX_VALUE} if nobody reads. */
    synchronized long firstNeeded() {
        readers.values().removeIf(position -> nanoClock.getAsLong() - position.heardNanos > SILENT_NANOS_MAX);
        return readers.values().stream().mapToLong(Position::next).min().orElse(Long.MAX_VALUE);
    }
}
