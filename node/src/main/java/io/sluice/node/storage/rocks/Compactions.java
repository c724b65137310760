package io.sluice.node.storage.rocks;

import io.sluice.node.storage.file.DiskRoom;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactionOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Runs the manual compactions of one database, one at a time. Each blocks, and returns whether it was completed. Any
 * thread may call {@link #stop}.
 */
final class Compactions {
    private final RocksDB db;
    private boolean running;
    private boolean stopped;

    Compactions(RocksDB db) {
        this.db = db;
    }

    /** Moves all table files to the last level, which drops the deleted keys. Copies no blob. */
    boolean compactTables(ColumnFamilyHandle family) throws RocksDBException {
        try (CompactRangeOptions options = new CompactRangeOptions().setExclusiveManualCompaction(false)) {
            return run(() -> db.compactRange(family, null, null, options));
        }
    }

    /**
     * Rewrites neighbouring table files of one level, and copies their values out of the blob files up to a number.
     *
     * <p>RocksDB takes a share of the oldest files instead of a number, and each compaction works out anew which files
     * those are. So exactly one compaction may see that share: a later one would go on to further files, for which
     * there may be no room.
     */
    boolean relocateBlobs(ColumnFamilyHandle family, List<String> tables, int level, long lastBlobFile)
            throws RocksDBException {
        List<BlobFile> files = BlobFile.list(db, family);
        long count =
                files.stream().filter(file -> file.number() <= lastBlobFile).count();
        // RocksDB rounds the number of files down.
        double share = Math.min(1, (count + 0.1) / Math.max(1, files.size()));
        try (CompactionOptions options = RocksSettings.relocation()) {
            return run(() -> {
                try {
                    db.setOptions(family, RocksSettings.collecting(share));
                    db.compactFiles(options, family, tables, level, 0, null);
                } finally {
                    db.setOptions(family, RocksSettings.notCollecting());
                }
            });
        } catch (RocksDBException e) {
            if (isTakenByAnotherCompaction(e)) {
                return false;
            }
            throw e;
        }
    }

    /** An automatic compaction is working on one of the files, or has already replaced it. */
    private static boolean isTakenByAnotherCompaction(RocksDBException e) {
        Status status = e.getStatus();
        return status != null
                && (status.getCode() == Status.Code.Aborted || status.getCode() == Status.Code.InvalidArgument);
    }

    /** Cancels a running compaction and prevents new ones. */
    synchronized void stop() {
        if (running && !stopped) {
            db.abortAllCompactions();
        }
        stopped = true;
    }

    private boolean run(DiskRoom.Write compaction) throws RocksDBException {
        if (!begin()) {
            return false;
        }
        try {
            compaction.run();
            return true;
        } catch (RocksDBException e) {
            if (isStopped()) {
                return false;
            }
            throw e;
        } finally {
            end();
        }
    }

    private synchronized boolean begin() {
        running = !stopped;
        return running;
    }

    private synchronized void end() {
        running = false;
        if (stopped) {
            // Closing waits for the last spill, which may wait for an automatic compaction.
            db.resumeAllCompactions();
        }
    }

    private synchronized boolean isStopped() {
        return stopped;
    }
}
