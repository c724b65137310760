package io.sluice.node.storage.segment;

import io.sluice.node.model.Bytes;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.journal.JournalTables;
import io.sluice.node.storage.buffer.KeyRange;
import io.sluice.node.storage.buffer.RowIterator;
import io.sluice.node.storage.buffer.Segment;
import io.sluice.node.storage.rocks.DiskIterator;
import io.sluice.node.storage.rocks.TableLocation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;

/** The part of the segments that is in RocksDB: a value for each row, and a {@link Segment} for each file. */
public record SegmentIndex(RocksDB db, TableLocation location) {
    public static final Keys.InLine FIRST = new Keys.InLine(Keys.OfResource.FIRST.resource(), 0, 0);
    public static final Keys.InLine END = new Keys.InLine(Keys.OfResource.END.resource(), 0, 0);
    private static final Table<Keys.InLine, Bytes> TABLE = JournalTables.PAYLOADS;

    /** Iterates over the stored values, without reading files. */
    public RowIterator<Keys.InLine, Bytes> values(Keys.InLine from, Keys.InLine to) {
        return new DiskIterator<>(db, location, TABLE, from, to, new ReadOptions());
    }

    public Optional<byte[]> value(Keys.InLine key) throws RocksDBException {
        return Optional.ofNullable(db.get(location.family(), location.encode(TABLE, key)));
    }

    /** The greatest key of each shard, in order, up to a number of shards. */
    public List<Keys.InLine> lastKeys(int countMax) throws RocksDBException {
        List<Keys.InLine> keys = new ArrayList<>();
        try (RowIterator<Keys.InLine, Bytes> rows = values(FIRST, END);
                RocksIterator backwards = db.newIterator(location.family())) {
            while (rows.valid() && keys.size() < countMax) {
                Keys.InLine end =
                        new Keys.InLine(rows.key().resource(), rows.key().line(), -1L);
                backwards.seekForPrev(location.encode(TABLE, end));
                backwards.status();
                keys.add(location.decode(TABLE, backwards.key()));
                rows.skipTo(end);
            }
        }
        return keys;
    }

    public Map<Long, Segment> segments() throws RocksDBException {
        Map<Long, Segment> segments = new HashMap<>();
        try (Slice end = new Slice(fileKey(-1L));
                ReadOptions options = new ReadOptions().setIterateUpperBound(end);
                RocksIterator rows = db.newIterator(location.family(), options)) {
            for (rows.seek(fileKey(0)); rows.isValid(); rows.next()) {
                byte[] key = rows.key();
                segments.put(ByteBuffer.wrap(key).getLong(key.length - Long.BYTES), Segment.decode(rows.value()));
            }
            rows.status();
        }
        return segments;
    }

    public void put(WriteBatch batch, Keys.InLine key, byte[] value) throws RocksDBException {
        batch.put(location.family(), location.encode(TABLE, key), value);
    }

    /** Forgets a file that has no rows. */
    public void put(WriteBatch batch, long file, Segment segment) throws RocksDBException {
        if (segment.rows() == 0) {
            batch.delete(location.family(), fileKey(file));
        } else {
            batch.put(location.family(), fileKey(file), segment.encode());
        }
    }

    void delete(WriteBatch batch, Keys.InLine key) throws RocksDBException {
        batch.delete(location.family(), location.encode(TABLE, key));
    }

    void delete(WriteBatch batch, KeyRange<Keys.InLine> range) throws RocksDBException {
        batch.deleteRange(location.family(), location.encode(TABLE, range.from()), location.encode(TABLE, range.to()));
    }

    private byte[] fileKey(long file) {
        return location.packAt(ByteBuffer.allocate(Long.BYTES).putLong(file).array());
    }
}
