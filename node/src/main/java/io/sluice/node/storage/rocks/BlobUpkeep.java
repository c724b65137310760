package io.sluice.node.storage.rocks;

import io.sluice.node.storage.file.RocksFiles;
import java.nio.file.Path;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Starts and stops blob garbage collection for one column family. RocksDB's collector, if always on, copies all live
 * values out of the oldest files at every compaction. In a queue the oldest values are deleted next, and then their
 * files go as a whole, so with a long backlog those copies would be half of a node's work. Collection is only needed
 * when a few old values keep whole files alive. Thread-safe.
 */
public final class BlobUpkeep {
    /** Minimum garbage for which collection starts under load: 256 MiB. */
    static final long GARBAGE_BYTES_MIN = 256L << 20;

    /** Percentage of garbage at which collection starts. */
    private static final int BEGIN_PERCENT = 50;

    /** Percentage of garbage below which collection stops. */
    private static final int END_PERCENT = 25;

    /** Minimum garbage for which files are rewritten when the database is idle: 8 MiB. */
    private static final long IDLE_GARBAGE_BYTES_MIN = 8L << 20;

    /** Bytes of the oldest files that one step rewrites. Their live values need additional space meanwhile. */
    private static final long STEP_BYTES = 128 << 20;

    /** Each flush makes a file, however small. They are merged above this many, plus one for so many stored bytes. */
    private static final int SPARE_FILES = 4;

    private static final long BYTES_PER_FILE = 4 << 20;

    /** Under load most files belong to queues, and soon go by themselves. */
    private static final int SPARE_FILES_UNDER_LOAD = 256;

    private final RocksDB db;
    private final ColumnFamilyHandle family;
    private boolean collecting;
    private boolean merging;

    public BlobUpkeep(RocksDB db, ColumnFamilyHandle family) {
        this.db = db;
        this.family = family;
    }

    /** Starts or stops collection as needed. Cheap: reads two counters of RocksDB. */
    public synchronized void adjust() throws RocksDBException {
        boolean wanted = wanted(collecting, garbage(), size());
        if (wanted != collecting) {
            db.setOptions(family, RocksSettings.collecting(wanted, RocksSettings.COLLECTED_SHARE));
            collecting = wanted;
        }
    }

    /**
     * Garbage in bytes that rewriting would free; 0 if it is less than half of the blob files or too little to be worth
     * the work.
     */
    long garbageWorthRewriting() throws RocksDBException {
        long garbage = garbage();
        return garbage >= IDLE_GARBAGE_BYTES_MIN && garbage * 100 >= size() * BEGIN_PERCENT ? garbage : 0;
    }

    /** Stays true until half of the allowed number is reached, so that merging costs each flush a few MiB at most. */
    synchronized boolean hasTooManyFiles(boolean idle) throws RocksDBException {
        long bytes = size() + db.getLongProperty(family, "rocksdb.live-sst-files-size");
        long allowed = (idle ? SPARE_FILES : SPARE_FILES_UNDER_LOAD) + bytes / BYTES_PER_FILE;
        merging = db.getLongProperty(family, "rocksdb.num-blob-files") > (merging ? allowed / 2 : allowed);
        return merging;
    }

    private long garbage() throws RocksDBException {
        return db.getLongProperty(family, "rocksdb.live-blob-file-garbage-size");
    }

    private long size() throws RocksDBException {
        return db.getLongProperty(family, "rocksdb.live-blob-file-size");
    }

    /** Makes the next compactions copy the live values out of the few oldest files. */
    synchronized void rewriteOldest() throws RocksDBException {
        List<Path> files = RocksFiles.live(db).stream()
                .filter(file -> file.toString().endsWith(RocksFiles.BLOB_SUFFIX))
                .toList();
        int count = 0;
        for (long bytes = 0; count < files.size() && bytes < STEP_BYTES; count++) {
            bytes += files.get(count).toFile().length();
        }
        db.setOptions(family, RocksSettings.collecting(true, (double) count / Math.max(1, files.size())));
    }

    /** Restores the setting that {@link #adjust} chose. */
    synchronized void rewriteNoMore() throws RocksDBException {
        db.setOptions(family, RocksSettings.collecting(collecting, RocksSettings.COLLECTED_SHARE));
    }

    /** Whether collection should be on. The start and stop thresholds differ, so that it does not switch constantly. */
    static boolean wanted(boolean collecting, long garbageBytes, long fileBytes) {
        if (collecting) {
            return garbageBytes >= GARBAGE_BYTES_MIN / 2 && garbageBytes * 100 >= fileBytes * END_PERCENT;
        }
        return garbageBytes >= GARBAGE_BYTES_MIN && garbageBytes * 100 >= fileBytes * BEGIN_PERCENT;
    }
}
