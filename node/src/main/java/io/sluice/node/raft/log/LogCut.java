package io.sluice.node.raft.log;

import io.sluice.node.raft.ratis.RaftSettings;
import io.sluice.node.storage.file.SmallFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes flushed entries from the front of a log's first file, before Ratis reads it into the heap. Releases up to
 * 0.4.0 ended a file only by its size, so it can have far more entries than {@link LogIndex} allows.
 *
 * <p>The file's end is copied to a new file, and then the old one is deleted. A crash in between leaves both, and
 * {@link #finish} deletes the old one at the next start.
 */
public final class LogCut {
    /** Files of this release are shorter, so they are never copied. */
    private static final long CUT_ENTRIES_MIN = 2L * LogIndex.FILE_ENTRIES_MAX;

    private static final int HEADER_BYTES = 8;
    private static final Logger LOG = LoggerFactory.getLogger(LogCut.class);

    private LogCut() {}

    /**
     * For a log that {@link LogGuard} has checked, because an incomplete tail is not copied.
     *
     * @param firstKept an index up to which the rows are on disk
     */
    static void before(Path log, long firstKept) throws IOException {
        List<LogSegmentPath> files = new StoredLog(log).files();
        if (files.isEmpty() || firstKept - StoredLog.start(files.get(0)) < CUT_ENTRIES_MIN) {
            return;
        }
        try {
            copyEnd(files.get(0), firstKept);
        } catch (IOException e) {
            // A full disk must not stop the start. The file is purged later.
            LOG.warn("cannot shorten a log file file={} reason={}", files.get(0).getPath(), e.toString());
        }
        finish(log, firstKept);
    }

    /** Deletes the first file if the second is a copy of its end, and the rows have all entries before that. */
    public static void finish(Path log, long flushed) throws IOException {
        List<LogSegmentPath> files = new StoredLog(log).files();
        if (files.size() > 1
                && StoredLog.start(files.get(1)) <= flushed
                && nameFrom(files.get(0), StoredLog.start(files.get(1)))
                        .equals(files.get(1).getPath())) {
            SmallFile.sync(log); // the copy's name first
            Files.delete(files.get(0).getPath());
            SmallFile.sync(log);
        }
    }

    private static void copyEnd(LogSegmentPath file, long first) throws IOException {
        List<Integer> sizes = new ArrayList<>();
        LogSegment.readSegmentFile(
                file.getPath().toFile(),
                file.getStartEnd(),
                RaftSettings.APPEND_BYTES_MAX,
                StoredLog.isOpen(file) ? CorruptionPolicy.WARN_AND_RETURN : CorruptionPolicy.EXCEPTION,
                null,
                entry -> sizes.add(CodedOutputStream.computeMessageSizeNoTag(entry) + Integer.BYTES));
        long cutEntries = first - StoredLog.start(file);
        if (cutEntries >= sizes.size()) {
            return;
        }
        int cutBytes = sizes.stream().limit(cutEntries).mapToInt(size -> size).sum();
        int keptBytes = sizes.stream().skip(cutEntries).mapToInt(size -> size).sum();
        byte[] whole = Files.readAllBytes(file.getPath());
        byte[] end = new byte[HEADER_BYTES + keptBytes];
        System.arraycopy(whole, 0, end, 0, HEADER_BYTES);
        System.arraycopy(whole, HEADER_BYTES + cutBytes, end, HEADER_BYTES, keptBytes);
        // Under another name, because Ratis takes a log file with any suffix for a part of the log.
        Path copy = file.getPath().resolveSibling("shortened-log");
        SmallFile.write(copy, end);
        Files.move(copy, nameFrom(file, first), StandardCopyOption.ATOMIC_MOVE);
    }

    /** The name that a file would have if it began at another index. */
    private static Path nameFrom(LogSegmentPath file, long first) {
        String name = file.getPath().getFileName().toString();
        return file.getPath().resolveSibling(name.replaceFirst("[0-9]+", Long.toString(first)));
    }
}
