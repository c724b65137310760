package io.sluice.node.storage.rocks;

import io.sluice.node.state.TableId;
import io.sluice.node.storage.buffer.Layer;
import io.sluice.node.storage.buffer.LayerEntry;
import io.sluice.node.storage.buffer.WriteBuffer;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Frees the space of deleted rows when there is no traffic. RocksDB compacts when new files arrive. After a purge or
 * the deletion of the last message none arrive, and the files with the deleted rows would remain. Payloads are in blob
 * files, so such a compaction writes little, regardless of the backlogs of other queues. Thread-safe.
 */
public final class Reclaimer {
    /** Maximum number of rewriting steps in one run, so that other stores are not delayed. */
    private static final int REWRITES_MAX = 16;

    /** Table files up to this size are compacted after any deletion. */
    private static final long CHEAP_BYTES_MAX = 8 << 20;

    /** Larger ones are compacted at once when one row in so many is deleted, and otherwise at the rate below. */
    private static final int ROWS_PER_DELETION_MAX = 20;

    private static final long UNHURRIED_BYTES_PER_SECOND = 128 << 10;

    private final RocksDB db;
    private final ColumnFamilyHandle rows;
    private final ColumnFamilyHandle packs;
    private final BlobUpkeep blobs;

    /** Initially true, because rows may have been deleted before the last stop. */
    private volatile boolean due = true;

    /** Since the last run, without kept replies, which expire all the time. A cleared range counts as very many. */
    private final AtomicLong deletedRows = new AtomicLong();

    private volatile long ranNanos = System.nanoTime();
    private boolean stopped;
    private @Nullable CompactRangeOptions running;

    public Reclaimer(RocksDB db, ColumnFamilyHandle rows, ColumnFamilyHandle packs, BlobUpkeep blobs) {
        this.db = db;
        this.rows = rows;
        this.packs = packs;
        this.blobs = blobs;
    }

    /** Notes whether a written batch deletes anything. */
    public void note(WriteBatch batch, WriteBuffer written) throws RocksDBException {
        for (Layer<?, ?> layer : written.layers()) {
            if (layer.table().id() != TableId.REPLIES) {
                deletedRows.addAndGet(deletions(layer));
            }
        }
        if (!due && (batch.hasDelete() || batch.hasDeleteRange())) {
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

    /**
     * Merges small blob files. Compacts if enough rows were deleted and the memtables are empty; under steady load they
     * rarely are, and then regular compactions do this work. Blocks until it is complete or stopped.
     */
    public void run() throws RocksDBException {
        boolean idle = db.getAggregatedLongProperty("rocksdb.num-entries-active-mem-table") == 0;
        if (blobs.hasTooManyFiles(idle)) {
            rewriteOldest();
        }
        if (!due || !idle || !isWorthCompacting()) {
            return;
        }
        due = false;
        deletedRows.set(0);
        ranNanos = System.nanoTime();
        compact(rows, BottommostLevelCompaction.kIfHaveCompactionFilter);
        compact(packs, BottommostLevelCompaction.kIfHaveCompactionFilter);
        rewrite();
    }

    /** A compaction rewrites all table files, however little is deleted. */
    private boolean isWorthCompacting() throws RocksDBException {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - ranNanos);
        return db.getAggregatedLongProperty("rocksdb.live-sst-files-size")
                        <= CHEAP_BYTES_MAX + seconds * UNHURRIED_BYTES_PER_SECOND
                || deletedRows.get()
                        >= db.getAggregatedLongProperty("rocksdb.estimate-num-keys") / ROWS_PER_DELETION_MAX
                || blobs.garbageWorthRewriting() > 0;
    }

    /**
     * Rewrites blob files until little garbage is left or a step makes no progress, for example because a snapshot is
     * open.
     */
    private void rewrite() throws RocksDBException {
        long before = Long.MAX_VALUE;
        long garbage = blobs.garbageWorthRewriting();
        for (int step = 0; garbage > 0 && garbage < before && !isStopped(); step++) {
            if (step == REWRITES_MAX) {
                due = true;
                return;
            }
            rewriteOldest();
            before = garbage;
            garbage = blobs.garbageWorthRewriting();
        }
    }

    private void rewriteOldest() throws RocksDBException {
        blobs.rewriteOldest();
        try {
            compact(packs, BottommostLevelCompaction.kForce);
        } finally {
            blobs.rewriteNoMore();
        }
    }

    /** Cancels a running compaction and prevents new ones. */
    public synchronized void stop() {
        stopped = true;
        if (running != null) {
            running.setCanceled(true);
        }
    }

    private void compact(ColumnFamilyHandle family, BottommostLevelCompaction lowest) throws RocksDBException {
        try (CompactRangeOptions options =
                new CompactRangeOptions().setExclusiveManualCompaction(false).setBottommostLevelCompaction(lowest)) {
            if (!begin(options)) {
                return;
            }
            try {
                db.compactRange(family, null, null, options);
            } catch (RocksDBException e) {
                if (!isStopped()) {
                    throw e;
                }
            } finally {
                end();
            }
        }
    }

    private synchronized boolean begin(CompactRangeOptions options) {
        running = stopped ? null : options;
        return !stopped;
    }

    private synchronized void end() {
        running = null;
    }

    private synchronized boolean isStopped() {
        return stopped;
    }
}
