package io.sluice.node.storage;

import io.sluice.node.model.Bytes;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.storage.buffer.RowIterator;
import io.sluice.node.storage.buffer.Segment;
import io.sluice.node.storage.buffer.SegmentPointer;
import io.sluice.node.storage.file.StoreFailure;
import io.sluice.node.storage.segment.SegmentFiles;
import io.sluice.node.storage.segment.SegmentIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Lets a follower keep its records when it fetches a checkpoint. Replicas have different files, but equal rows under
 * equal keys. Shards only grow at the end, so the follower's last key of each tells all that it has. Every directory
 * here is a checkpoint that nobody else has open.
 */
public record SegmentTransfer(StoreEngine engine, List<Table<?, ?>> tables) {
    /** The records of further shards are fetched again. */
    private static final int SHARDS_MAX = 100_000;

    private static final int BATCH_BYTES_FULL = 4 << 20;

    /** On the follower: what it tells the leader. */
    public List<Keys.InLine> held(Path own) throws IOException {
        if (new SegmentFiles(own).list().isEmpty()) {
            return List.of();
        }
        try (Disk disk = Disk.openToRead(engine, own, tables)) {
            return disk.segments().index().lastKeys(SHARDS_MAX);
        } catch (RocksDBException e) {
            throw new StoreFailure("cannot read " + own, e);
        }
    }

    public CheckpointVerifier verifier(Path checkpoint, Predicate<Path> wanted) {
        return new CheckpointVerifier(engine, tables, checkpoint, wanted);
    }

    /** On the leader: deletes the files that the follower does not need, and tells where to begin in the others. */
    public Map<Path, Integer> reduce(Path checkpoint, List<Keys.InLine> held) throws IOException {
        Map<Path, Integer> starts = new HashMap<>();
        if (held.isEmpty()) {
            return starts;
        }
        SegmentFiles files = new SegmentFiles(checkpoint);
        NavigableSet<Keys.InLine> last = new TreeSet<>(held);
        try (Disk disk = Disk.openToRead(engine, checkpoint, tables);
                RowIterator<Keys.InLine, Bytes> values =
                        disk.segments().index().values(SegmentIndex.FIRST, SegmentIndex.END)) {
            for (; values.valid(); values.next()) {
                if (!isHeld(values.key(), last)) {
                    SegmentPointer.decode(values.row().array())
                            .ifPresent(
                                    pointer -> starts.merge(files.path(pointer.file()), pointer.offset(), Math::min));
                }
            }
        }
        for (long file : files.list()) {
            if (!starts.containsKey(files.path(file))) {
                files.delete(file);
            }
        }
        return starts;
    }

    /** On the follower: points the rows that it had to its own files, and links those into the fetched checkpoint. */
    public void complete(Path fetched, Path own, List<Keys.InLine> held) throws IOException {
        if (held.isEmpty()) {
            return;
        }
        try (Disk source = Disk.openToRead(engine, own, tables);
                Disk target = Disk.open(engine, fetched, tables);
                WriteBatch batch = new WriteBatch()) {
            SegmentFiles files = new SegmentFiles(fetched);
            for (Map.Entry<Long, Segment> file : repoint(source.segments().index(), target, new TreeSet<>(held), batch)
                    .entrySet()) {
                target.segments().index().put(batch, file.getKey(), file.getValue());
                if (!Files.exists(files.path(file.getKey()))) {
                    new SegmentFiles(own).link(file.getKey(), files);
                }
            }
            target.write(batch);
            target.flush();
        } catch (RocksDBException e) {
            throw new StoreFailure("cannot complete " + fetched, e);
        }
    }

    /** Returns the files, counted anew. */
    private static Map<Long, Segment> repoint(
            SegmentIndex own, Disk target, NavigableSet<Keys.InLine> last, WriteBatch batch)
            throws IOException, RocksDBException {
        SegmentIndex index = target.segments().index();
        Map<Long, Segment> segments = index.segments();
        segments.replaceAll((file, segment) -> new Segment(segment.resource(), 0, 0));
        try (RowIterator<Keys.InLine, Bytes> values = index.values(SegmentIndex.FIRST, SegmentIndex.END)) {
            for (; values.valid(); values.next()) {
                Keys.InLine key = values.key();
                byte[] value = values.row().array();
                if (isHeld(key, last)) {
                    value = own.value(key).orElseThrow(() -> new IOException("the snapshot is too old: it has " + key));
                    index.put(batch, key, value);
                }
                SegmentPointer.decode(value)
                        .ifPresent(pointer -> segments.put(
                                pointer.file(),
                                segments.getOrDefault(pointer.file(), new Segment(key.resource(), 0, 0))
                                        .with(pointer)));
                if (batch.getDataSize() >= BATCH_BYTES_FULL) {
                    target.write(batch);
                    batch.clear();
                }
            }
        }
        return segments;
    }

    private static boolean isHeld(Keys.InLine key, NavigableSet<Keys.InLine> lastKeys) {
        Keys.InLine last = lastKeys.ceiling(key);
        return last != null && last.resource().equals(key.resource()) && last.line() == key.line();
    }
}
