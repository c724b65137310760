package io.sluice.node.storage.segment;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.storage.buffer.KeyRange;
import io.sluice.node.storage.buffer.RowIterator;
import io.sluice.node.storage.buffer.SegmentPointer;
import io.sluice.node.storage.file.ScrubSchedule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds damaged rows in small steps: at once in a file where a read failed, and in all files once a week. */
public final class SegmentScrubber {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentScrubber.class);
    private static final int STEP_ROWS_MAX = 100_000;
    private static final int URGENT_STEP_BYTES = 64 << 20;
    private static final int ROUTINE_STEP_BYTES = 1 << 20;

    private final SegmentIndex index;
    private final SegmentFiles files;
    /** For each suspected file, where its check goes on. */
    private final Map<Long, Keys.InLine> suspects = new ConcurrentHashMap<>();

    private long checkedBytes;
    private final ScrubSchedule schedule;

    SegmentScrubber(SegmentIndex index, SegmentFiles files) {
        this.index = index;
        this.files = files;
        this.schedule = new ScrubSchedule(
                files.path(0).resolveSibling("scrub-segments.txt"),
                "[0-9a-f]{" + 2 * Keys.IN_LINE.encode(SegmentIndex.FIRST).length + "}");
    }

    public long ageMillis() {
        return schedule.ageMillis();
    }

    void suspect(long file, ResourceId resource) {
        if (suspects.putIfAbsent(file, new Keys.InLine(resource, 0, 0)) == null) {
            LOG.error(
                    "a segment file is damaged or missing, repairing it from other replicas file={}", files.path(file));
        }
    }

    /** Only one thread may take steps. */
    public List<Keys.InLine> step(long nowNanos) {
        List<Keys.InLine> damaged = new ArrayList<>();
        suspects.entrySet().stream().findFirst().ifPresent(suspect -> {
            long file = suspect.getKey();
            checkResource(suspect.getValue(), id -> id == file, (key, id) -> damaged.add(key))
                    .ifPresentOrElse(next -> suspects.put(file, next), () -> suspects.remove(file));
        });
        if (schedule.isDue(nowNanos)) {
            Keys.InLine from = schedule.position().isEmpty()
                    ? SegmentIndex.FIRST
                    : Keys.IN_LINE.decode(HexFormat.of().parseHex(schedule.position()));
            check(
                            new KeyRange<>(from, SegmentIndex.END),
                            id -> true,
                            ROUTINE_STEP_BYTES,
                            (key, file) -> suspect(file, key.resource()))
                    .ifPresentOrElse(
                            next -> schedule.advance(HexFormat.of().formatHex(Keys.IN_LINE.encode(next)), nowNanos),
                            () -> schedule.complete(nowNanos));
        }
        return damaged;
    }

    /** Checks the next rows of one resource in the wanted files. Returns where to go on; empty at its end. */
    public Optional<Keys.InLine> checkResource(
            Keys.InLine from, LongPredicate wanted, BiConsumer<Keys.InLine, Long> damaged) {
        return check(
                new KeyRange<>(from, new Keys.InLine(from.resource(), -1L, 0)), wanted, URGENT_STEP_BYTES, damaged);
    }

    public long checkedBytes() {
        return checkedBytes;
    }

    /** Writes copies of rows back to their places, and returns how many had the expected checksum. */
    public int repair(Map<Keys.InLine, Bytes> copies) throws IOException, RocksDBException {
        List<Long> written = new ArrayList<>();
        for (Map.Entry<Keys.InLine, Bytes> copy : copies.entrySet()) {
            Optional<SegmentPointer> place = index.value(copy.getKey())
                    .flatMap(SegmentPointer::decode)
                    .filter(pointer -> pointer.matches(copy.getValue()));
            if (place.isPresent()) {
                files.repair(place.get().file(), place.get().offset(), copy.getValue());
                written.add(place.get().file());
            }
        }
        for (long file : Set.copyOf(written)) {
            files.sync(file);
            files.syncDirectory();
        }
        return written.size();
    }

    /** Returns where to go on; empty at the end of the range. */
    private Optional<Keys.InLine> check(
            KeyRange<Keys.InLine> range, LongPredicate wanted, int bytesMax, BiConsumer<Keys.InLine, Long> damaged) {
        try (RowIterator<Keys.InLine, Bytes> values = index.values(range.from(), range.to())) {
            long bytes = 0;
            for (int rows = 0; values.valid() && rows < STEP_ROWS_MAX && bytes < bytesMax; rows++) {
                Bytes value = values.row();
                SegmentPointer pointer = SegmentPointer.decode(value.array()).orElse(null);
                bytes += value.size();
                if (pointer != null && wanted.test(pointer.file())) {
                    bytes += pointer.length();
                    if (files.read(pointer).isEmpty()) {
                        damaged.accept(values.key(), pointer.file());
                    }
                }
                values.next();
            }
            checkedBytes += bytes;
            return values.valid() ? Optional.of(values.key()) : Optional.empty();
        }
    }
}
