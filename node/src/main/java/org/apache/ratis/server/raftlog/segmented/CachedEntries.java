package org.apache.ratis.server.raftlog.segmented;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.AutoCloseableLock;
import org.apache.ratis.util.SizeInBytes;
import org.jspecify.annotations.Nullable;

/** The entries that a log keeps on the heap. Ratis lets only classes of this package evict single ones. */
public final class CachedEntries {
    private static final Field LOADER = field("cacheLoader");
    private static final Field ENTRY_SIZE_MAX = field("maxOpSize");

    private CachedEntries() {}

    /**
     * Evicts the entries up to an index. They must be on disk, where they are read if Ratis needs them again. That
     * caches their whole file, so the cached entries of a file are always its last ones.
     */
    public static void evictThrough(RaftLog raftLog, long last) {
        SegmentedRaftLog log = (SegmentedRaftLog) raftLog;
        SegmentedRaftLogCache files = log.getRaftLogCache();
        for (LogSegment file = files.getSegment(last);
                file != null;
                file = files.getSegment(file.getStartIndex() - 1)) {
            replaceLoader(log, file);
            for (long index = Math.min(last, file.getEndIndex()); index >= file.getStartIndex(); index--) {
                LogSegment.LogRecord record = file.getLogRecord(index);
                if (record == null || file.getEntryFromCache(record.getTermIndex()) == null) {
                    break;
                }
                file.removeEntryCache(record.getTermIndex(), LogSegment.Op.REMOVE_CACHE);
            }
        }
    }

    /**
     * Closes the open file if it has so many entries. The next append begins a new one. Ratis has no method for that,
     * but it closes a file that it truncates. So this adds a placeholder to the index alone, and truncates it. Under
     * the lock no reader of the log sees the placeholder, and the file loses nothing.
     */
    public static void closeFileAt(RaftLog raftLog, int entries) {
        SegmentedRaftLog log = (SegmentedRaftLog) raftLog;
        SegmentedRaftLogCache files = log.getRaftLogCache();
        AutoCloseableLock lock = log.writeLock();
        try (lock) {
            LogSegment open = files.getOpenSegment();
            if (log.isOpened() && open != null && open.numOfEntries() >= entries) {
                TermIndex last = open.getLastTermIndex();
                LogEntryProto placeholder = LogEntryProto.newBuilder()
                        .setTerm(last.getTerm())
                        .setIndex(last.getIndex() + 1)
                        .build();
                files.appendEntry(placeholder, LogSegment.Op.WRITE_CACHE_WITHOUT_STATE_MACHINE_CACHE);
                // If this fails, Ratis fails the next write of the log too.
                var unused = log.truncateImpl(placeholder.getIndex());
            }
        }
    }

    /** Whether reading this entry would load its whole file. */
    public static boolean isOnlyOnDisk(RaftLog raftLog, long index) {
        LogSegment file = ((SegmentedRaftLog) raftLog).getRaftLogCache().getSegment(index);
        LogSegment.LogRecord record = file == null ? null : file.getLogRecord(index);
        return file != null && record != null && file.getEntryFromCache(record.getTermIndex()) == null;
    }

    /** Null if the entry is only on disk, or not in the log. Takes no lock. */
    public static @Nullable LogEntryProto cached(RaftLog raftLog, long index) {
        LogSegment file = ((SegmentedRaftLog) raftLog).getRaftLogCache().getSegment(index);
        LogSegment.LogRecord record = file == null ? null : file.getLogRecord(index);
        return file == null || record == null ? null : file.getEntryFromCache(record.getTermIndex());
    }

    /** The size of an entry in its file, without reading it; 0 if it is not in the log. */
    public static long bytesOnDisk(RaftLog raftLog, long index) {
        SegmentedRaftLog log = (SegmentedRaftLog) raftLog;
        AutoCloseableLock lock = log.readLock();
        try (lock) {
            LogSegment file = log.getRaftLogCache().getSegment(index);
            LogSegment.LogRecord record = file == null ? null : file.getLogRecord(index);
            if (file == null || record == null) {
                return 0;
            }
            LogSegment.LogRecord next = file.getLogRecord(index + 1);
            return (next == null ? file.getTotalFileSize() : next.getOffset()) - record.getOffset();
        }
    }

    /**
     * Reads entries from one file, and caches none. The first must have been evicted, and so fsynced. Stops at the
     * file's end and at the first entry that is not fsynced. Empty if the first has been purged.
     */
    public static List<LogEntryProto> readUncached(RaftLog raftLog, long first, int countMax) throws IOException {
        SegmentedRaftLog log = (SegmentedRaftLog) raftLog;
        LogSegment file = log.getRaftLogCache().getSegment(first);
        LogSegment.LogRecord start = file == null ? null : file.getLogRecord(first);
        if (file == null || start == null) {
            return List.of();
        }
        long last = Math.min(first + countMax - 1, Math.min(file.getEndIndex(), log.getFlushIndex()));
        File from = find(file).orElseThrow(() -> new NoSuchFileException(file.toString()));
        List<LogEntryProto> entries = new ArrayList<>();
        try (SegmentedRaftLogReader in =
                SegmentedRaftLogReader.newInstance(from, entrySizeMax(file), log.getRaftLogMetrics())) {
            in.skipFully(start.getOffset());
            for (long index = first; index <= last; index++) {
                LogEntryProto entry = in.readEntry();
                LogSegment.LogRecord record = file.getLogRecord(index);
                if (entry == null || record == null || !record.getTermIndex().equals(TermIndex.valueOf(entry))) {
                    throw new RaftLogIOException(from + " lacks entry " + index);
                }
                entries.add(entry);
            }
        }
        return entries;
    }

    public static long bytes(RaftLog raftLog) {
        SegmentedRaftLog log = (SegmentedRaftLog) raftLog;
        SegmentedRaftLogCache files = log.getRaftLogCache();
        // Without the lock, Ratis fails to name the last index while it closes the open file.
        AutoCloseableLock lock = log.readLock();
        try (lock) {
            long bytes = 0;
            for (LogSegment file = files.getSegment(files.getEndIndex());
                    file != null;
                    file = files.getSegment(file.getStartIndex() - 1)) {
                bytes += file.getTotalCacheSize();
            }
            return bytes;
        }
    }

    /**
     * Puts a file of one byte in the place of each lost or emptied one. Ratis can neither close nor purge a lost file,
     * and does not list an empty one.
     *
     * @param applied an applied index; the files of later entries may not have been created yet
     */
    public static void createMissingFiles(RaftLog raftLog, long applied) throws IOException {
        SegmentedRaftLog log = (SegmentedRaftLog) raftLog;
        SegmentedRaftLogCache files = log.getRaftLogCache();
        // The lock keeps a purge from deleting a file that is listed here.
        AutoCloseableLock lock = log.readLock();
        try (lock) {
            for (LogSegment file = files.getSegment(applied);
                    file != null;
                    file = files.getSegment(file.getStartIndex() - 1)) {
                Path path = file.getFile().toPath();
                if (Files.notExists(path) && find(file).isEmpty()) {
                    Files.write(path, new byte[1], StandardOpenOption.CREATE_NEW);
                } else if (Files.exists(path) && Files.size(path) == 0) {
                    Files.write(path, new byte[1], StandardOpenOption.APPEND);
                }
            }
        }
    }

    /** Finds a file that may not have its present name yet. Every name of the file has its first index. */
    private static Optional<File> find(LogSegment file) throws IOException {
        String names = "log_{inprogress_" + file.getStartIndex() + "," + file.getStartIndex() + "-*}";
        try (DirectoryStream<Path> found =
                Files.newDirectoryStream(file.getFile().toPath().getParent(), names)) {
            Iterator<Path> paths = found.iterator();
            return paths.hasNext() ? Optional.of(paths.next().toFile()) : Optional.empty();
        }
    }

    private static void replaceLoader(SegmentedRaftLog log, LogSegment file) {
        try {
            if (!(LOADER.get(file) instanceof Loader)) {
                synchronized (file) { // Ratis loads under this lock
                    LOADER.set(file, new Loader(log, file, entrySizeMax(file)));
                }
            }
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot replace " + LOADER, e);
        }
    }

    private static SizeInBytes entrySizeMax(LogSegment file) {
        try {
            return (SizeInBytes) ENTRY_SIZE_MAX.get(file);
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot read " + ENTRY_SIZE_MAX, e);
        }
    }

    private static Field field(String name) {
        try {
            Field field = LogSegment.class.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new LinkageError("this version of Ratis loads its log differently", e);
        }
    }

    /**
     * Loads a file that may still change. Ratis's own loader expects that the log's thread has finished with the file.
     * So it looks for a closed or truncated file under a name that the file does not have yet, and fails at the
     * half-written end of an open one. Either would close a replica that is replaying its log.
     */
    private static final class Loader extends LogSegment.LogEntryLoader {
        /** A file can be renamed between the search and the read. */
        private static final int ATTEMPTS = 3;

        private final SegmentedRaftLog log;
        private final LogSegment file;
        private final SizeInBytes entrySizeMax;

        Loader(SegmentedRaftLog log, LogSegment file, SizeInBytes entrySizeMax) {
            file.super(log.getRaftLogMetrics());
            this.log = log;
            this.file = file;
            this.entrySizeMax = entrySizeMax;
        }

        @Override
        public LogEntryProto load(LogSegment.LogRecord wanted) throws IOException {
            for (int attempt = 1; ; attempt++) {
                try {
                    File found = find(file)
                            .orElseThrow(
                                    () -> new NoSuchFileException(file.getFile().toString()));
                    return read(found, wanted.getTermIndex());
                } catch (NoSuchFileException e) {
                    if (attempt == ATTEMPTS) {
                        throw e;
                    }
                }
            }
        }

        /** Reads only what is fsynced and not truncated. Entries that are not fsynced have never been evicted. */
        private LogEntryProto read(File from, TermIndex wanted) throws IOException {
            long last = Math.max(wanted.getIndex(), Math.min(file.getEndIndex(), log.getFlushIndex()));
            LogEntryProto found = null;
            try (SegmentedRaftLogInputStream in = new SegmentedRaftLogInputStream(
                    from, LogSegmentStartEnd.valueOf(file.getStartIndex()), entrySizeMax, log.getRaftLogMetrics())) {
                for (long index = file.getStartIndex(); index <= last; index++) {
                    LogEntryProto entry = in.nextEntry();
                    if (entry == null || entry.getIndex() != index) {
                        throw new RaftLogIOException(from + " lacks entry " + index);
                    }
                    file.putEntryCache(TermIndex.valueOf(entry), entry, LogSegment.Op.LOAD_SEGMENT_FILE);
                    found = wanted.equals(TermIndex.valueOf(entry)) ? entry : found;
                }
            }
            if (found == null) {
                throw new RaftLogIOException(from + " lacks entry " + wanted);
            }
            return found;
        }
    }
}
