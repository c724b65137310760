package io.sluice.node.storage.segment;

import io.sluice.node.model.Bytes;
import io.sluice.node.state.DamagedRowException;
import io.sluice.node.state.Keys;
import io.sluice.node.state.RowCodec;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import io.sluice.node.storage.buffer.Layer;
import io.sluice.node.storage.buffer.LoggedRows;
import io.sluice.node.storage.buffer.Segment;
import io.sluice.node.storage.buffer.SegmentPointer;
import io.sluice.node.storage.file.DiskRoom;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Keeps the records of shards in append-only files beside RocksDB. Two rules make a crash harmless: RocksDB never
 * points to a byte that is not fsynced, and a file is deleted only after RocksDB has flushed the removal of its last
 * pointer. Thread-safe.
 */
public final class Segments {
    private static final int DELETED_AT_ONCE_MAX = 400;
    /** Deleting pauses a millisecond for so many bytes: freeing gigabytes at once holds up the fsyncs of the log. */
    private static final long DELETED_BYTES_PER_MILLI = 640 << 10;

    private final SegmentIndex index;
    private final SegmentFiles files;
    private final Map<Long, Segment> segments = new ConcurrentHashMap<>();
    private final DiskRoom room;
    private final SegmentWriter writer;
    private final SegmentScrubber scrubber;
    /** Lengths of the files without a pointer in the memtables. */
    private final Map<Long, Integer> emptied = new ConcurrentHashMap<>();
    /** Those of them without a pointer on disk. */
    private final Set<Long> obsolete = ConcurrentHashMap.newKeySet();

    private final AtomicInteger pins = new AtomicInteger();

    public Segments(SegmentIndex index, SegmentFiles files, DiskRoom room) {
        this.index = index;
        this.files = files;
        this.room = room;
        this.writer = new SegmentWriter(index, files, room, segments);
        this.scrubber = new SegmentScrubber(index, files);
    }

    /** Deletes what a crash left, and notes missing and short files. Must precede writing. */
    public void recover() throws IOException, RocksDBException {
        segments.putAll(index.segments());
        for (long file : files.list()) {
            if (!segments.containsKey(file)) {
                files.delete(file);
            }
        }
        segments.forEach((file, segment) -> {
            if (files.path(file).toFile().length() < segment.length()) {
                scrubber.suspect(file, segment.resource());
            }
        });
    }

    public SegmentIndex index() {
        return index;
    }

    public SegmentScrubber scrubber() {
        return scrubber;
    }

    public void suspect(Path path) {
        segments.forEach((file, segment) -> {
            if (files.path(file).equals(path)) {
                scrubber.suspect(file, segment.resource());
            }
        });
    }

    public long bytes() {
        return segments.values().stream().mapToLong(Segment::length).sum();
    }

    /** Size of the files that wait to be deleted. */
    public long unusedBytes() {
        return emptied.values().stream().mapToLong(Integer::longValue).sum();
    }

    /** The table with a codec that follows pointers, if it has any. */
    public <K extends Comparable<K>, V> Table<K, V> resolving(Table<K, V> table) {
        return table.id() != TableId.SHARD_PAYLOADS
                ? table
                : new Table<>(table.id(), table.keys(), new RowCodec<>() {
                    @Override
                    public byte[] encode(V row) {
                        return table.rows().encode(row);
                    }

                    @Override
                    public V decode(byte[] value) {
                        return table.rows()
                                .decode(SegmentPointer.decode(value)
                                        .map(Segments.this::read)
                                        .orElseGet(() -> Arrays.copyOfRange(value, 1, value.length)));
                    }
                });
    }

    /** Returns what to run once RocksDB has the batch. */
    public synchronized Runnable write(Layer<Keys.InLine, Bytes> layer, LoggedRows logged, WriteBatch batch)
            throws RocksDBException {
        Map<Long, Integer> unused = writer.write(layer, logged, batch);
        return () -> emptied.putAll(unused);
    }

    public void aroundFlush(DiskRoom.Write flush) throws RocksDBException {
        Set<Long> covered = Set.copyOf(emptied.keySet());
        flush.run();
        obsolete.addAll(covered);
    }

    /** Deletes no file while an action reads an older state. */
    public <R> R pinned(Supplier<R> action) {
        pins.incrementAndGet();
        try {
            return action.get();
        } finally {
            pins.decrementAndGet();
        }
    }

    public void deleteObsolete() throws IOException {
        List<Long> due = obsolete.stream().limit(DELETED_AT_ONCE_MAX).toList();
        if (pins.get() == 0) {
            for (long file : due) {
                long bytes = files.path(file).toFile().length();
                files.delete(file);
                emptied.remove(file);
                obsolete.remove(file);
                if (room.stopsWithin(bytes / DELETED_BYTES_PER_MILLI)) {
                    return;
                }
            }
        }
    }

    /** Adds hard links to a checkpoint of RocksDB. The files never grow again. */
    public void linkInto(Path checkpoint) throws IOException {
        for (long file : seal()) {
            files.link(file, new SegmentFiles(checkpoint));
        }
    }

    private synchronized List<Long> seal() throws IOException {
        writer.seal();
        return files.list();
    }

    private byte[] read(SegmentPointer pointer) {
        return files.read(pointer).orElseThrow(() -> {
            Optional.ofNullable(segments.get(pointer.file()))
                    .ifPresent(segment -> scrubber.suspect(pointer.file(), segment.resource()));
            return new DamagedRowException(files.path(pointer.file()).toString(), pointer.offset());
        });
    }
}
