package io.sluice.node.storage;

import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.storage.file.RocksFiles;
import io.sluice.node.storage.file.StoreFailure;
import io.sluice.node.storage.segment.SegmentFiles;
import io.sluice.node.storage.segment.SegmentScrubber;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.rocksdb.RocksDBException;

/** Verifies the checksums in a checkpoint, in steps. Holds nothing open between them. Not thread-safe. */
public final class CheckpointVerifier {
    private final StoreEngine engine;
    private final List<Table<?, ?>> tables;
    private final Path checkpoint;
    private final SegmentFiles files;
    private final Deque<Path> rocksFiles = new ArrayDeque<>();
    private final Set<Long> segmentFiles = new HashSet<>();

    /** For each resource with such a file, the first row that is not verified. */
    private final NavigableSet<Keys.InLine> resources = new TreeSet<>();

    private long verifiedBytes;

    /** A damaged or missing file, and the affected row if it is a segment file. */
    public record Damage(Path file, Optional<Keys.InLine> row) {}

    /**
     * Verifies the wanted files, and those that should be there and are not.
     *
     * @throws StoreFailure if the checkpoint does not open
     */
    public CheckpointVerifier(StoreEngine engine, List<Table<?, ?>> tables, Path checkpoint, Predicate<Path> wanted) {
        this.engine = engine;
        this.tables = tables;
        this.checkpoint = checkpoint;
        this.files = new SegmentFiles(checkpoint);
        Predicate<Path> due = wanted.or(Files::notExists);
        try (Disk disk = Disk.openToRead(engine, checkpoint, tables)) {
            disk.liveFiles().stream().filter(due).forEach(rocksFiles::add);
            disk.segments().index().segments().forEach((file, segment) -> {
                if (due.test(files.path(file))) {
                    segmentFiles.add(file);
                    resources.add(new Keys.InLine(segment.resource(), 0, 0));
                }
            });
        } catch (RocksDBException e) {
            throw new StoreFailure("cannot read " + checkpoint, e);
        }
    }

    public boolean isDone() {
        return rocksFiles.isEmpty() && resources.isEmpty();
    }

    public long verifiedBytes() {
        return verifiedBytes;
    }

    /** Goes on for about this long, and returns what it found meanwhile. */
    public List<Damage> step(Duration time) {
        long endNanos = System.nanoTime() + time.toNanos();
        List<Damage> found = new ArrayList<>();
        while (!rocksFiles.isEmpty() && System.nanoTime() - endNanos < 0) {
            Path file = rocksFiles.remove();
            verifiedBytes += file.toFile().length();
            if (RocksFiles.isDamaged(file)) {
                return List.of(new Damage(file, Optional.empty()));
            }
        }
        if (rocksFiles.isEmpty() && !resources.isEmpty()) {
            try (Disk disk = Disk.openToRead(engine, checkpoint, tables)) {
                do {
                    verifyRows(disk.segments().scrubber(), found);
                } while (!resources.isEmpty() && found.isEmpty() && System.nanoTime() - endNanos < 0);
            }
        }
        return found;
    }

    private void verifyRows(SegmentScrubber scrubber, List<Damage> found) {
        Keys.InLine from = resources.first();
        long before = scrubber.checkedBytes();
        Optional<Keys.InLine> next = scrubber.checkResource(
                from, segmentFiles::contains, (key, file) -> found.add(new Damage(files.path(file), Optional.of(key))));
        verifiedBytes += scrubber.checkedBytes() - before;
        resources.remove(from);
        next.ifPresent(resources::add);
    }
}
