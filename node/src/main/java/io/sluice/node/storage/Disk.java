package io.sluice.node.storage;

import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import io.sluice.node.state.journal.JournalTables;
import io.sluice.node.storage.buffer.Layer;
import io.sluice.node.storage.buffer.RowIterator;
import io.sluice.node.storage.buffer.WriteBuffer;
import io.sluice.node.storage.file.DiskRoom;
import io.sluice.node.storage.file.RocksFiles;
import io.sluice.node.storage.file.StoreFailure;
import io.sluice.node.storage.pack.Pack;
import io.sluice.node.storage.pack.PackIterator;
import io.sluice.node.storage.pack.PackWriter;
import io.sluice.node.storage.pack.Packs;
import io.sluice.node.storage.rocks.DiskIterator;
import io.sluice.node.storage.rocks.Reclaimer;
import io.sluice.node.storage.rocks.RocksSettings;
import io.sluice.node.storage.rocks.RowWriter;
import io.sluice.node.storage.rocks.TableList;
import io.sluice.node.storage.rocks.TableLocation;
import io.sluice.node.storage.segment.SegmentIndex;
import io.sluice.node.storage.segment.Segments;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * A RocksDB database that stores tables, each at its {@link TableLocation}. Rows of packed tables are stored in {@link
 * Packs}.
 */
final class Disk implements AutoCloseable {
    private static final String ROWS = "rows";
    private static final String PACKS = "packs";

    /** Column families after the mandatory default one, in this order. */
    private static final List<String> FAMILIES = List.of(ROWS, PACKS);

    private static final int BATCH_BYTES_RESERVED_MAX = 64 << 20;

    private final StoreEngine engine;
    private final Path dir;
    private final RocksDB db;
    private final List<AutoCloseable> natives;
    private final List<ColumnFamilyHandle> families;
    private final @Nullable TableLocation[] locations = new TableLocation[WriteBuffer.TABLE_NUMBERS];
    private final TableList list;
    private final Packs packs;
    private final Segments segments;
    private final Reclaimer reclaimer;
    private final RocksScrubber scrubber;
    private final DiskRoom room = new DiskRoom();
    private final WriteOptions writes = RocksSettings.writes();
    private final ReadOptions reads = new ReadOptions();

    private Disk(
            StoreEngine engine, Path dir, RocksDB db, List<AutoCloseable> natives, List<ColumnFamilyHandle> families) {
        this.engine = engine;
        this.dir = dir;
        this.db = db;
        this.natives = natives;
        this.families = families;
        this.list = new TableList(db, families.get(0), dir);
        this.packs = new Packs(db);
        this.scrubber = new RocksScrubber(db);
        this.segments = new Segments(
                new SegmentIndex(db, new TableLocation(family(PACKS), TableId.SHARD_PAYLOADS.number())),
                engine.segmentFiles(dir),
                room);
        this.reclaimer = new Reclaimer(db, family(ROWS), family(PACKS), () -> engine.space(dir), System::nanoTime);
    }

    /** Opens or creates a database. Refuses a directory with tables that are not in the list. */
    static Disk open(StoreEngine engine, Path dir, List<Table<?, ?>> tables) {
        return open(engine, dir, tables, RocksDB::open);
    }

    /** Opens a database read-only: nothing is created or compacted. It must have all column families. */
    static Disk openToRead(StoreEngine engine, Path dir, List<Table<?, ?>> tables) {
        return open(engine, dir, tables, RocksDB::openReadOnly);
    }

    /** RocksDB's method for opening a database read-write or read-only. */
    private interface Opening {
        RocksDB open(DBOptions options, String dir, List<ColumnFamilyDescriptor> wanted, List<ColumnFamilyHandle> made)
                throws RocksDBException;
    }

    private static Disk open(StoreEngine engine, Path dir, List<Table<?, ?>> tables, Opening opening) {
        List<AutoCloseable> natives = new ArrayList<>();
        engine.opened();
        @Nullable Disk disk = null;
        try {
            Files.createDirectories(dir);
            DBOptions options = engine.databaseOptions();
            natives.add(options);
            List<ColumnFamilyDescriptor> wanted = new ArrayList<>();
            ColumnFamilyOptions tableList = RocksSettings.tableList();
            natives.add(tableList);
            wanted.add(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, tableList));
            for (String name : FAMILIES) {
                ColumnFamilyOptions family = engine.familyOptions(name.equals(PACKS));
                natives.add(family);
                wanted.add(new ColumnFamilyDescriptor(name.getBytes(StandardCharsets.UTF_8), family));
            }
            requireFamilies(dir);
            List<ColumnFamilyHandle> families = new ArrayList<>();
            RocksDB db = opening.open(options, dir.toString(), wanted, families);
            disk = new Disk(engine, dir, db, natives, families);
            disk.list.requireKnown(tables);
            for (Table<?, ?> table : tables) {
                TableId id = table.id();
                disk.locations[id.number()] =
                        new TableLocation(disk.family(id.hasPayloads() ? PACKS : ROWS), id.number());
            }
            return disk;
        } catch (RocksDBException | IOException | RuntimeException e) {
            if (disk != null) {
                disk.close();
            } else {
                natives.forEach(Disk::closeNative);
                engine.closed();
            }
            throw e instanceof StoreFailure failure ? failure : new StoreFailure("cannot open " + dir, e);
        }
    }

    /** Reads a row of a table that is not packed. */
    <K extends Comparable<K>, V> Optional<V> get(Table<K, V> table, K key) {
        return get(reads, table, key);
    }

    private <K extends Comparable<K>, V> Optional<V> get(ReadOptions options, Table<K, V> table, K key) {
        try {
            TableLocation location = place(table);
            byte[] row = db.get(location.family(), options, location.encode(table, key));
            return row == null
                    ? Optional.empty()
                    : Optional.of(segments.resolving(table).rows().decode(row));
        } catch (RocksDBException e) {
            throw failure("cannot read table " + table.id(), e);
        }
    }

    /** Reads the pack that contains a key of a packed table. */
    <K extends Comparable<K>> Optional<Pack> pack(Table<K, ?> table, K key) {
        return pack(table, key, ReadOptions::new);
    }

    private <K extends Comparable<K>> Optional<Pack> pack(Table<K, ?> table, K key, Supplier<ReadOptions> options) {
        try {
            return Optional.ofNullable(packs.having(place(table), table.keys().encode(key), options));
        } catch (RocksDBException e) {
            throw failure("cannot read table " + table.id(), e);
        }
    }

    <K extends Comparable<K>, V> RowIterator<K, V> iterator(Table<K, V> table, K from, K to) {
        if (!table.id().isPacked()) {
            return new DiskIterator<>(db, place(table), segments.resolving(table), from, to, new ReadOptions());
        }
        // Pack index and pack are read separately, and a spill may change them in between.
        DiskSnapshot moment = snapshot();
        return new PackIterator<>(packs, place(table), table, from, to, moment::options, moment::close);
    }

    /** Takes a snapshot of all rows. Close it before the disk. */
    DiskSnapshot snapshot() {
        return new DiskSnapshot();
    }

    /** The rows at one moment. Reads do not fill the block cache, because the rows are read only once. */
    final class DiskSnapshot implements AutoCloseable {
        private final Snapshot snapshot = db.getSnapshot();
        private final ReadOptions reads = options();

        <K extends Comparable<K>, V> Optional<V> get(Table<K, V> table, K key) {
            if (!table.id().isPacked()) {
                return Disk.this.get(reads, table, key);
            }
            byte[] own = table.keys().encode(key);
            return pack(table, key, this::options)
                    .map(pack -> table.rows().decode(pack.required(own).toByteArray()));
        }

        <K extends Comparable<K>, V> RowIterator<K, V> iterator(Table<K, V> table, K from, K to) {
            return table.id().isPacked()
                    ? new PackIterator<>(packs, place(table), table, from, to, this::options, () -> {})
                    : new DiskIterator<>(db, place(table), segments.resolving(table), from, to, options());
        }

        private ReadOptions options() {
            return RocksSettings.reads(snapshot);
        }

        @Override
        public void close() {
            reads.close();
            db.releaseSnapshot(snapshot);
            snapshot.close();
        }
    }

    /** Writes a whole write buffer to the memtables as one batch; returns the batch's size in bytes. */
    long write(WriteBuffer buffer) {
        // Reserve enough for all rows, or the batch is copied each time it grows. Rows take more space on the heap than
        // on disk.
        try (WriteBatch batch = new WriteBatch(
                (int) Math.min(buffer.bytes() - buffer.bytes(TableId.SHARD_PAYLOADS), BATCH_BYTES_RESERVED_MAX))) {
            Runnable written = () -> {};
            for (Layer<?, ?> layer : buffer.layers()) {
                if (!layer.isEmpty()) {
                    list.add(layer.table(), batch);
                    if (layer.table().id() == TableId.SHARD_PAYLOADS) {
                        written = segments.write(buffer.of(JournalTables.PAYLOADS), buffer.logged(), batch);
                    } else {
                        add(batch, layer);
                    }
                }
            }
            long bytes = batch.getDataSize();
            // A single batch never straddles a flush, so the disk never has part of an entry.
            write(batch);
            written.run();
            reclaimer.note(batch, buffer);
            return bytes;
        } catch (RocksDBException e) {
            throw failure("cannot spill", e);
        }
    }

    void write(WriteBatch batch) throws RocksDBException {
        room.await(() -> db.write(writes, batch));
    }

    Segments segments() {
        return segments;
    }

    List<Path> liveFiles() throws RocksDBException {
        return RocksFiles.live(db);
    }

    void suspect(String name) {
        scrubber.suspect(dir.resolve(name));
        segments.suspect(dir.resolve(name));
    }

    long scrubAgeMillis() {
        return Math.max(scrubber.ageMillis(), segments.scrubber().ageMillis());
    }

    Optional<Path> scrub(long nowNanos) {
        try {
            return scrubber.step(nowNanos);
        } catch (RocksDBException e) {
            throw failure("cannot list the files", e);
        }
    }

    /** Returns when everything written is in fsynced files. */
    void flush() {
        try (FlushOptions options = RocksSettings.flush()) {
            segments.aroundFlush(() -> room.await(() -> db.flush(options, families)));
        } catch (RocksDBException e) {
            throw failure("cannot flush", e);
        }
    }

    /** Frees the space of deleted rows, see {@link Reclaimer}. Blocks. */
    void reclaim() {
        try {
            segments.deleteObsolete();
            reclaimer.run();
        } catch (RocksDBException | IOException e) {
            throw failure("cannot compact", e);
        }
    }

    /** Bytes of deleted data in blob and segment files. Takes no lock. */
    long garbageBytes() {
        return reclaimer.garbageBytes() + segments.unusedBytes();
    }

    Path directory() {
        return dir;
    }

    /** Ends long-running work soon: {@link #reclaim} and writes that wait for disk space. */
    void expectClose() {
        reclaimer.stop();
        room.stopWaiting();
    }

    /** Creates a directory that opens as a copy of the database. Uses hard links where the file system allows. */
    void checkpoint(Path target) {
        try (Checkpoint checkpoint = Checkpoint.create(db)) {
            checkpoint.createCheckpoint(target.toString());
            segments.linkInto(target);
        } catch (RocksDBException | IOException e) {
            throw failure("cannot make a checkpoint at " + target, e);
        }
    }

    /** Sum of a RocksDB property over all column families. */
    long property(String name) {
        try {
            return db.getAggregatedLongProperty(name);
        } catch (RocksDBException e) {
            throw failure("cannot read " + name, e);
        }
    }

    /** Closes without flushing: data that is only in memtables is lost. */
    @Override
    public void close() {
        families.forEach(Disk::closeNative);
        closeNative(db);
        natives.forEach(Disk::closeNative);
        closeNative(writes);
        closeNative(reads);
        engine.closed();
    }

    private <K extends Comparable<K>, V> void add(WriteBatch batch, Layer<K, V> layer) throws RocksDBException {
        TableLocation location = place(layer.table());
        if (!layer.table().id().isPacked()) {
            new RowWriter<>(location, batch, layer).write();
            return;
        }
        try (PackWriter<K, V> writer = new PackWriter<>(packs, location, batch, layer)) {
            writer.write();
        }
    }

    private ColumnFamilyHandle family(String name) {
        return families.get(1 + FAMILIES.indexOf(name));
    }

    private TableLocation place(Table<?, ?> table) {
        TableLocation location = locations[table.id().number()];
        if (location == null) {
            throw new IllegalArgumentException("the store has no table " + table.id());
        }
        return location;
    }

    private StoreFailure failure(String what, Exception e) {
        return new StoreFailure(what + " in " + dir, e);
    }

    /** RocksDB also refuses unknown column families, but with a message that does not help an operator. */
    private static void requireFamilies(Path dir) throws RocksDBException {
        try (Options options = new Options()) {
            for (byte[] bytes : RocksDB.listColumnFamilies(options, dir.toString())) {
                String name = new String(bytes, StandardCharsets.UTF_8);
                if (!FAMILIES.contains(name) && !name.equals("default")) {
                    throw new StoreFailure(dir + " has table " + name + ", which is not known here", null);
                }
            }
        }
    }

    private static void closeNative(AutoCloseable resource) {
        try {
            resource.close();
        } catch (Exception e) {
            throw new StoreFailure("cannot close " + resource, e);
        }
    }
}
