package io.sluice.node.storage;

import io.sluice.node.storage.file.RocksFiles;
import io.sluice.node.storage.file.ScrubSchedule;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Finds damaged files of RocksDB, one file a step: suspected ones at once, and all of them once a week. */
final class RocksScrubber {
    private static final long NANOS_PER_BYTE = TimeUnit.SECONDS.toNanos(1) / (2 << 20);

    private final RocksDB db;
    private final Set<Path> suspects = ConcurrentHashMap.newKeySet();
    private final Deque<Path> routine = new ArrayDeque<>();
    private final ScrubSchedule schedule;

    RocksScrubber(RocksDB db) {
        this.db = db;
        this.schedule = new ScrubSchedule(Path.of(db.getName(), "scrub-tables.txt"), "[0-9]{1,18}");
    }

    long ageMillis() {
        return schedule.ageMillis();
    }

    void suspect(Path file) {
        suspects.add(file);
    }

    /** Returns a damaged file, at each step for as long as it is in use. Only one thread may take steps. */
    Optional<Path> step(long nowNanos) throws RocksDBException {
        if (suspects.isEmpty() && schedule.isDue(nowNanos)) {
            suspectNext(nowNanos);
        }
        for (Path file : List.copyOf(suspects)) {
            // In this order, because a compaction may delete the file meanwhile.
            if (RocksFiles.isDamaged(file) && RocksFiles.live(db).contains(file)) {
                return Optional.of(file);
            }
            suspects.remove(file);
        }
        return Optional.empty();
    }

    private void suspectNext(long nowNanos) throws RocksDBException {
        if (routine.isEmpty()) {
            long checked = schedule.position().isEmpty() ? -1 : Long.parseLong(schedule.position());
            RocksFiles.live(db).stream().filter(live -> number(live) > checked).forEach(routine::add);
        }
        Path file = routine.poll();
        if (file != null) {
            suspect(file);
            schedule.advance(
                    Long.toString(number(file)), nowNanos + file.toFile().length() * NANOS_PER_BYTE);
        }
        if (routine.isEmpty()) {
            schedule.complete(nowNanos);
        }
    }

    private static long number(Path file) {
        return Long.parseLong(file.getFileName().toString().replaceAll("\\D", ""));
    }
}
