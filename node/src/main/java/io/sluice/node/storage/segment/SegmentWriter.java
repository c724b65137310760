package io.sluice.node.storage.segment;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.storage.buffer.KeyRange;
import io.sluice.node.storage.buffer.Layer;
import io.sluice.node.storage.buffer.LayerEntry;
import io.sluice.node.storage.buffer.LoggedRows;
import io.sluice.node.storage.buffer.RowIterator;
import io.sluice.node.storage.buffer.Segment;
import io.sluice.node.storage.buffer.SegmentPointer;
import io.sluice.node.storage.file.DirectAppender;
import io.sluice.node.storage.file.DiskRoom;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/** Puts the new payloads of a write buffer into segment files, and counts off the deleted ones. Not thread-safe. */
final class SegmentWriter {
    private static final int FILE_BYTES_FULL = 64 << 20;
    /** The fsyncs of the Raft log should not wait behind more than this. */
    private static final int UNSYNCED_BYTES_MAX = 4 << 20;

    private final SegmentIndex index;
    private final SegmentFiles files;
    private final DiskRoom room;
    private final Map<Long, Segment> segments;
    private final Map<ResourceId, Long> appendable = new HashMap<>();
    private final Set<Long> changed = new HashSet<>();
    /** Files move between nodes with snapshots, so their ids must not collide. */
    private final SecureRandom ids = new SecureRandom();

    SegmentWriter(SegmentIndex index, SegmentFiles files, DiskRoom room, Map<Long, Segment> segments) {
        this.index = index;
        this.files = files;
        this.room = room;
        this.segments = segments;
    }

    /** Fsyncs all that the batch points to. Returns the lengths of the files that nothing points to after it. */
    Map<Long, Integer> write(Layer<Keys.InLine, Bytes> layer, LoggedRows logged, WriteBatch batch)
            throws RocksDBException {
        for (KeyRange<Keys.InLine> range : layer.cleared()) {
            release(range);
            index.delete(batch, range);
        }
        Map<ResourceId, Map<Keys.InLine, Bytes>> added = new TreeMap<>();
        for (Map.Entry<Keys.InLine, LayerEntry<Bytes>> slot : layer.slots()) {
            Keys.InLine key = slot.getKey();
            if (!slot.getValue().fresh() && layer.spanOver(key) == null) {
                index.value(key).ifPresent(this::release);
            }
            Bytes row = slot.getValue().row();
            if (row == null) {
                index.delete(batch, key);
            } else {
                added.computeIfAbsent(key.resource(), any -> new LinkedHashMap<>())
                        .put(key, row);
            }
        }
        for (Map.Entry<ResourceId, Map<Keys.InLine, Bytes>> run : added.entrySet()) {
            linkLog(run.getKey(), run.getValue(), logged, batch);
            add(run.getKey(), run.getValue(), batch);
        }
        return recordChanges(batch);
    }

    /** No existing file is appended to any more. */
    void seal() {
        appendable.clear();
    }

    private Map<Long, Integer> recordChanges(WriteBatch batch) throws RocksDBException {
        Map<Long, Integer> emptied = new HashMap<>();
        for (long file : changed) {
            Segment segment = segment(file);
            index.put(batch, file, segment);
            if (segment.rows() == 0) {
                segments.remove(file);
                emptied.put(file, segment.length());
            }
        }
        changed.clear();
        return emptied;
    }

    /** Points rows to the log file that has them, if they fill it, and removes those from the map. */
    private void linkLog(ResourceId resource, Map<Keys.InLine, Bytes> rows, LoggedRows logged, WriteBatch batch)
            throws RocksDBException {
        long file = newId();
        Map<Keys.InLine, SegmentPointer> pointers = new LogLink(files, logged).link(file, rows);
        if (pointers.isEmpty()) {
            return;
        }
        room.await(() -> sync(file, true));
        Segment segment = new Segment(resource, 0, 0);
        for (Map.Entry<Keys.InLine, SegmentPointer> pointer : pointers.entrySet()) {
            index.put(batch, pointer.getKey(), pointer.getValue().encode());
            segment = segment.with(pointer.getValue());
            rows.remove(pointer.getKey());
        }
        segments.put(file, segment);
        changed.add(file);
    }

    private long newId() {
        return ids.nextLong() >>> 1;
    }

    private void add(ResourceId resource, Map<Keys.InLine, Bytes> rows, WriteBatch batch) throws RocksDBException {
        if (rows.values().stream().mapToLong(Bytes::size).sum() < Segment.RUN_BYTES_MIN) {
            for (Map.Entry<Keys.InLine, Bytes> row : rows.entrySet()) {
                index.put(batch, row.getKey(), SegmentPointer.inline(row.getValue()));
            }
            return;
        }
        for (var left = rows.entrySet().iterator(); left.hasNext(); ) {
            long file = appendable.computeIfAbsent(resource, any -> newId());
            Segment segment = segments.getOrDefault(file, new Segment(resource, 0, 0));
            // A block that RocksDB points to is never written again.
            int start = DirectAppender.wholeBlocks(segment.length());
            int offset = start;
            List<Bytes> step = new ArrayList<>();
            while (left.hasNext() && offset - start < UNSYNCED_BYTES_MAX) {
                Map.Entry<Keys.InLine, Bytes> row = left.next();
                Bytes bytes = row.getValue();
                SegmentPointer pointer = SegmentPointer.to(bytes, file, offset);
                index.put(batch, row.getKey(), pointer.encode());
                segment = segment.with(pointer);
                offset += bytes.size();
                step.add(bytes);
            }
            room.await(() -> append(file, start, step));
            segments.put(file, segment);
            changed.add(file);
            if (segment.length() >= FILE_BYTES_FULL) {
                appendable.remove(resource);
            }
        }
    }

    private void append(long file, int offset, List<Bytes> rows) throws RocksDBException {
        try {
            files.append(file, offset, rows);
        } catch (IOException e) {
            throw DiskRoom.failure(files.path(file), e);
        }
        sync(file, offset == 0);
    }

    private void sync(long file, boolean isNew) throws RocksDBException {
        try {
            files.sync(file);
            if (isNew) {
                files.syncDirectory();
            }
        } catch (IOException e) {
            throw DiskRoom.failure(files.path(file), e);
        }
    }

    private void release(KeyRange<Keys.InLine> range) {
        ResourceId resource = range.from().resource();
        if (range.equals(new KeyRange<>(new Keys.InLine(resource, 0, 0), new Keys.InLine(resource, -1L, 0)))) {
            // A deleted stream may have millions of rows, and they need not be counted.
            Map.copyOf(segments).forEach((file, segment) -> {
                if (segment.resource().equals(resource)) {
                    release(file, segment.rows());
                }
            });
            return;
        }
        try (RowIterator<Keys.InLine, Bytes> values = index.values(range.from(), range.to())) {
            for (; values.valid(); values.next()) {
                release(values.row().array());
            }
        }
    }

    private void release(byte[] value) {
        SegmentPointer.decode(value).ifPresent(pointer -> release(pointer.file(), 1));
    }

    /** A file whose rows begin to go gets no new ones, or it might never become empty. */
    private void release(long file, int rows) {
        Segment segment = segment(file);
        segments.put(file, segment.without(rows));
        appendable.remove(segment.resource(), file);
        changed.add(file);
    }

    private Segment segment(long file) {
        return Objects.requireNonNull(segments.get(file));
    }
}
