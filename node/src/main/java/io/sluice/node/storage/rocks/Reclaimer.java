package io.sluice.node.storage.rocks;

import io.sluice.node.state.TableId;
import io.sluice.node.storage.buffer.Layer;
import io.sluice.node.storage.buffer.LayerEntry;
import io.sluice.node.storage.buffer.WriteBuffer;
import io.sluice.node.storage.file.DiskSpace;
import io.sluice.node.storage.file.RocksFiles;
import io.sluice.node.storage.file.StoreFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the space of deleted rows. RocksDB compacts when new files arrive. After a purge or the deletion of the last
 * message none arrive, and the files with the deleted rows would remain. So this compacts the table files, which writes
 * little because payloads are in blob files. Only then does RocksDB know the garbage in those, and {@link BlobUpkeep}
 * can rewrite them. Nothing is begun that the disk has no room for. Thread-safe.
 */
public final class Reclaimer {
    private static final Logger LOG = LoggerFactory.getLogger(Reclaimer.class);

    /** Maximum number of rewriting steps in one run, so that other stores are not delayed. */
    private static final int REWRITES_MAX = 32;

    /** Table files up to this size are compacted after any deletion. */
    private static final long CHEAP_BYTES_MAX = 8 << 20;

    /** Larger ones are compacted at once when one row in so many is deleted, and otherwise at the rates below. */
    private static final int ROWS_PER_DELETION_MAX = 20;

    private static final long UNHURRIED_BYTES_PER_SECOND = 128 << 10;

    /** On a low disk, because a few deleted rows may be large messages. */
    private static final long HURRIED_BYTES_PER_SECOND = 4 << 20;

    private final RocksDB db;
    private final ColumnFamilyHandle rows;
    private final ColumnFamilyHandle packs;
    private final Supplier<DiskSpace> disk;
    private final LongSupplier clockNanos;
    private final Compactions compactions;
    private final BlobUpkeep blobs;

    /** Initially true, because rows may have been deleted before the last stop. */
    private volatile boolean due = true;

    /**
     * Since the last compaction, without kept replies, which expire all the time. A cleared range counts as very many,
     * and the time before the last stop as one.
     */
    private final AtomicLong deletedRows = new AtomicLong(1);

    /** RocksDB's sequence number after the last batch that deleted anything. */
    private volatile long deletionSequence;

    private volatile long garbageBytes;
    private long compactedNanos;
    private boolean warned;

    public Reclaimer(
            RocksDB db,
            ColumnFamilyHandle rows,
            ColumnFamilyHandle packs,
            Supplier<DiskSpace> disk,
            LongSupplier clockNanos) {
        this.db = db;
        this.rows = rows;
        this.packs = packs;
        this.disk = disk;
        this.clockNanos = clockNanos;
        this.compactions = new Compactions(db);
        this.blobs = new BlobUpkeep(db, packs, compactions);
        this.compactedNanos = clockNanos.getAsLong();
    }

    /** Notes whether a written batch deletes anything. */
    public void note(WriteBatch batch, WriteBuffer written) throws RocksDBException {
        for (Layer<?, ?> layer : written.layers()) {
            if (layer.table().id() != TableId.REPLIES) {
                deletedRows.addAndGet(deletions(layer));
            }
        }
        if (batch.hasDelete() || batch.hasDeleteRange()) {
            deletionSequence = db.getLatestSequenceNumber();
            due = true;
        }
    }

    private static <K extends Comparable<K>, V> long deletions(Layer<K, V> layer) {
        long count = layer.cleared().isEmpty() ? 0 : Integer.MAX_VALUE;
        for (Map.Entry<K, LayerEntry<V>> slot : layer.slots()) {
            count += slot.getValue().row() == null ? 1 : 0;
        }
        return count;
    }

    /** Bytes of deleted values in blob files, as last measured by {@link #run}. Takes no lock. */
    public long garbageBytes() {
        return garbageBytes;
    }

    /** Compacts, merges small blob files and rewrites others, as far as is worth it. Blocks until done or stopped. */
    public synchronized void run() throws RocksDBException {
        measureGarbage();
        boolean idle = db.getAggregatedLongProperty("rocksdb.num-entries-active-mem-table") == 0;
        DiskSpace space = disk.get();
        if (isDeletedRowVisible()) {
            return;
        }
        boolean deleted = isWorthCompacting(space, idle);
        boolean merge = !blobs.nextMerge(space, idle).isEmpty();
        List<BlobFile> garbage = blobs.worthRewriting(space, idle);
        if (!deleted && !merge && garbage.isEmpty()) {
            warned = false;
            return;
        }
        if (!(deleted || merge || !blobs.nextStep(garbage, space).isEmpty()) || !hasRoomForTables(space)) {
            warnOnce(space);
            return;
        }
        // Blob files are rewritten only after this, or deleted values would be copied too.
        if (!(deleted ? compactAllTables() : compactions.compactTables(packs))) {
            return;
        }
        measureGarbage();
        rewrite(idle);
        space = disk.get();
        blobs.merge(blobs.nextMerge(space, idle), space);
        measureGarbage();
    }

    /** A compaction would keep such a row, and move it with its tombstone to the last level, where both would stay. */
    private boolean isDeletedRowVisible() throws RocksDBException {
        long oldestSnapshot = db.getLongProperty("rocksdb.oldest-snapshot-sequence");
        return oldestSnapshot != 0 && oldestSnapshot < deletionSequence;
    }

    /**
     * A compaction rewrites all table files, however little is deleted. Under steady load the memtables are rarely
     * empty, and regular compactions do this work, but a low disk cannot wait for those.
     */
    private boolean isWorthCompacting(DiskSpace space, boolean idle) throws RocksDBException {
        boolean hurried = space.low() && deletedRows.get() > 0;
        if (!due || !(idle || hurried)) {
            return false;
        }
        long seconds = TimeUnit.NANOSECONDS.toSeconds(clockNanos.getAsLong() - compactedNanos);
        long bytesPerSecond = hurried ? HURRIED_BYTES_PER_SECOND : UNHURRIED_BYTES_PER_SECOND;
        return tableBytes() <= CHEAP_BYTES_MAX + seconds * bytesPerSecond
                || deletedRows.get()
                        >= db.getAggregatedLongProperty("rocksdb.estimate-num-keys") / ROWS_PER_DELETION_MAX;
    }

    /** RocksDB replaces table files in parts, but those that a checkpoint shares stay on the disk. */
    private boolean hasRoomForTables(DiskSpace space) throws RocksDBException {
        if (!space.low()) {
            return true;
        }
        long sharedBytes = 0;
        for (Path file : RocksFiles.live(db)) {
            if (RocksFiles.isTable(file) && StoreFiles.isShared(file)) {
                sharedBytes += file.toFile().length();
            }
        }
        return space.fits(Math.min(tableBytes(), sharedBytes + RocksSettings.COMPACTION_BYTES_MAX));
    }

    private boolean compactAllTables() throws RocksDBException {
        // Reset first, so that deletions during the compaction count for the next one.
        due = false;
        long deleted = deletedRows.getAndSet(0);
        compactedNanos = clockNanos.getAsLong();
        try {
            return compactions.compactTables(rows) && compactions.compactTables(packs);
        } catch (RocksDBException e) {
            deletedRows.addAndGet(deleted);
            due = true;
            throw e;
        }
    }

    /** Measures the free space before each step, because the steps and the node's other work change it. */
    private void rewrite(boolean idle) throws RocksDBException {
        for (int step = 0; step < REWRITES_MAX; step++) {
            DiskSpace space = disk.get();
            List<BlobFile> files = blobs.nextStep(blobs.worthRewriting(space, idle), space);
            if (files.isEmpty() || !blobs.rewrite(files, space)) {
                return;
            }
            measureGarbage();
        }
    }

    private void warnOnce(DiskSpace space) {
        if (!warned) {
            LOG.warn(
                    "deleted data cannot be freed yet: too little free space, or a backup, copy or long read holds its"
                            + " files dir={} freeBytes={} garbageBytes={}",
                    db.getName(),
                    space.freeBytes(),
                    garbageBytes);
        }
        warned = true;
    }

    private void measureGarbage() throws RocksDBException {
        garbageBytes = db.getLongProperty(packs, "rocksdb.live-blob-file-garbage-size");
    }

    private long tableBytes() throws RocksDBException {
        return db.getAggregatedLongProperty("rocksdb.live-sst-files-size");
    }

    /** Cancels a running compaction and prevents new ones. */
    public void stop() {
        compactions.stop();
    }
}
