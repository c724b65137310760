package io.sluice.node.storage.rocks;

import io.sluice.node.storage.file.DiskSpace;
import io.sluice.node.storage.file.RocksFiles;
import io.sluice.node.storage.file.StoreFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;

/**
 * Chooses the blob files of one column family that are worth rewriting, and rewrites them in steps that fit the disk.
 * RocksDB's collector, if always on, copies all live values out of the oldest files at every compaction. In a queue the
 * oldest values are deleted next, and then their files go as a whole, so with a long backlog those copies would be half
 * of a node's work. Rewriting is only needed when live and deleted values share files.
 *
 * <p>RocksDB can rewrite only the oldest files, and their live values then are in the newest. For one thread at a time.
 */
final class BlobUpkeep {
    /** With enough space, one byte in so many must be garbage. */
    private static final int BYTES_PER_GARBAGE = 2;

    /** On a low disk, one in so many. This bounds what is copied for each byte that is freed. */
    private static final int BYTES_PER_GARBAGE_WHEN_LOW = 50;

    /** Minimum garbage for which files are rewritten under load: 256 MiB. */
    static final long GARBAGE_BYTES_MIN = 256L << 20;

    /** Minimum garbage for which files are rewritten when the database is idle: 8 MiB. */
    private static final long IDLE_GARBAGE_BYTES_MIN = 8L << 20;

    /**
     * On a low disk, garbage counts if it adds a sixteenth to the free space, or has this size. Less is usually the
     * front of a backlog that is being drained, whose file soon goes by itself.
     */
    private static final long LOW_GARBAGE_BYTES_ENOUGH = 64L << 20;

    private static final int LOW_GARBAGE_DIVISOR = 16;

    /** Bytes of live values that one step copies, and of table files in one compaction, if there is room for them. */
    private static final long STEP_BYTES = 128 << 20;

    /** Each flush makes a file, however small. They are merged above this many, plus one for so many stored bytes. */
    private static final int SPARE_FILES = 4;

    private static final long BYTES_PER_FILE = 4 << 20;

    /** Under load most files belong to queues, and soon go by themselves. */
    private static final int SPARE_FILES_UNDER_LOAD = 256;

    private final RocksDB db;
    private final ColumnFamilyHandle family;
    private final Compactions compactions;
    private boolean merging;

    BlobUpkeep(RocksDB db, ColumnFamilyHandle family, Compactions compactions) {
        this.db = db;
        this.family = family;
        this.compactions = compactions;
    }

    /** Table files that are neighbours in one level, for one compaction. */
    private record TableRun(int level, List<String> names) {}

    /** The oldest files that must be rewritten to free the garbage that is worth it; empty if none is. */
    List<BlobFile> worthRewriting(DiskSpace space, boolean idle) throws RocksDBException {
        long garbage = property("live-blob-file-garbage-size");
        long garbageMin = idle ? IDLE_GARBAGE_BYTES_MIN : GARBAGE_BYTES_MIN;
        if (garbage >= garbageMin && garbage * BYTES_PER_GARBAGE >= property("live-blob-file-size")) {
            return mostRewarding(BlobFile.list(db, family), BYTES_PER_GARBAGE, 1);
        }
        long lowGarbageMin = Math.max(
                Math.min(LOW_GARBAGE_BYTES_ENOUGH, space.freeBytes() / LOW_GARBAGE_DIVISOR),
                property("live-sst-files-size") / BYTES_PER_GARBAGE_WHEN_LOW);
        return space.low() && garbage >= lowGarbageMin
                ? mostRewarding(BlobFile.list(db, family), BYTES_PER_GARBAGE_WHEN_LOW, lowGarbageMin)
                : List.of();
    }

    /**
     * The oldest files, up to where their garbage most exceeds one byte in so many. Empty if it does so nowhere, or
     * only with less than a minimum of garbage.
     */
    static List<BlobFile> mostRewarding(List<BlobFile> files, int bytesPerGarbage, long garbageBytesMin) {
        int best = 0;
        long bestReward = -1;
        long garbage = 0;
        long bytes = 0;
        for (int i = 0; i < files.size(); i++) {
            garbage += files.get(i).garbageBytes();
            bytes += files.get(i).bytes();
            long reward = garbage * bytesPerGarbage - bytes;
            if (garbage >= garbageBytesMin && reward > bestReward) {
                best = i + 1;
                bestReward = reward;
            }
        }
        return files.subList(0, best);
    }

    /** The first of these files whose live values there is room to copy; empty if not even one fits. */
    List<BlobFile> nextStep(List<BlobFile> oldest, DiskSpace space) throws RocksDBException {
        return within(oldest, Math.min(STEP_BYTES, space.blobBytesMax()), space);
    }

    /**
     * The files to merge now; empty unless there are too many. It goes on until half of the allowed number is reached,
     * so that merging costs each flush a few MiB at most.
     */
    List<BlobFile> nextMerge(DiskSpace space, boolean idle) throws RocksDBException {
        long tableBytes = property("live-sst-files-size");
        long allowed = (idle ? SPARE_FILES : SPARE_FILES_UNDER_LOAD)
                + (property("live-blob-file-size") + tableBytes) / BYTES_PER_FILE;
        merging = property("num-blob-files") > (merging ? allowed / 2 : allowed);
        // Each compaction of the step makes a file. Unless those are large enough, merging would never end.
        long bytesMin = (1 + tableBytes / runBytesMax(space)) * 4 * BYTES_PER_FILE;
        return merging && bytesMin <= space.blobBytesMax()
                ? within(
                        BlobFile.list(db, family),
                        Math.min(Math.max(STEP_BYTES, bytesMin), space.blobBytesMax()),
                        space)
                : List.of();
    }

    private List<BlobFile> within(List<BlobFile> oldest, long liveBytesMax, DiskSpace space) throws RocksDBException {
        // A long read keeps the files that the last step has replaced.
        if (space.low() && property("total-blob-file-size") > property("live-blob-file-size")) {
            return List.of();
        }
        List<BlobFile> step = new ArrayList<>();
        long liveBytes = 0;
        for (BlobFile file : oldest) {
            liveBytes += file.liveBytes();
            boolean fits = step.isEmpty() ? space.fits(liveBytes + space.tableBytesMax()) : liveBytes <= liveBytesMax;
            // Rewriting a file that a checkpoint shares takes space and frees none.
            if (!fits || (space.low() && StoreFiles.isShared(file.path(db)))) {
                break;
            }
            step.add(file);
        }
        return step;
    }

    /** Copies the live values out of the oldest files, so that those are deleted. Returns whether they are. */
    boolean rewrite(List<BlobFile> step, DiskSpace space) throws RocksDBException {
        Set<Long> referring =
                step.stream().flatMap(file -> file.tables().stream()).collect(Collectors.toSet());
        return relocate(step, runs(table -> referring.contains(RocksFiles.number(table.fileName())), space));
    }

    /** Rewrites all table files with them, which takes the fewest compactions and so makes the fewest files. */
    void merge(List<BlobFile> step, DiskSpace space) throws RocksDBException {
        relocate(step, runs(table -> true, space));
    }

    private boolean relocate(List<BlobFile> step, List<TableRun> runs) throws RocksDBException {
        if (step.isEmpty()) {
            return false;
        }
        long last = step.get(step.size() - 1).number();
        for (TableRun run : runs) {
            if (!compactions.relocateBlobs(family, run.names(), run.level(), last)) {
                return false;
            }
        }
        return BlobFile.list(db, family).stream().noneMatch(file -> file.number() <= last);
    }

    /** Leaves out level 0, whose files overlap. It has only what was flushed since the tables were compacted. */
    private List<TableRun> runs(Predicate<SstFileMetaData> wanted, DiskSpace space) {
        List<TableRun> runs = new ArrayList<>();
        for (LevelMetaData level : db.getColumnFamilyMetaData(family).levels()) {
            long roomBytes = 0;
            for (SstFileMetaData table : level.files()) {
                if (level.level() == 0 || !wanted.test(table)) {
                    roomBytes = 0;
                    continue;
                }
                if (table.size() > roomBytes) {
                    runs.add(new TableRun(level.level(), new ArrayList<>()));
                    roomBytes = runBytesMax(space);
                }
                runs.get(runs.size() - 1).names().add(table.fileName());
                roomBytes -= table.size();
            }
        }
        return runs;
    }

    private static long runBytesMax(DiskSpace space) {
        return Math.max(1, Math.min(STEP_BYTES, space.tableBytesMax()));
    }

    private long property(String name) throws RocksDBException {
        return db.getLongProperty(family, "rocksdb." + name);
    }
}
