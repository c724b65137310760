package io.sluice.node.raft.log;

import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.DamagedLogException;
import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.raft.ratis.RaftSettings;
import io.sluice.node.storage.file.SmallFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/**
 * Checks a replica's log before Ratis opens it. A replica applies an entry only after writing it to its own disk. So a
 * log that ends before the position of the rows has lost entries that this replica acknowledged, and the replica must
 * not vote any more. An incomplete tail of unacknowledged entries is normal after a crash; Ratis truncates it.
 */
public final class LogGuard {
    private static final int HEADER_BYTES = 8;
    private static final Pattern START = Pattern.compile("log_(?:inprogress_)?([0-9]+)(?:-[0-9]+)?");
    private static final Pattern CLOSED_END = Pattern.compile("log_[0-9]+-([0-9]+)");

    private LogGuard() {}

    /**
     * Checks a replica.
     *
     * @param applied position of the rows on disk
     * @param installed position of the rows when they were fetched from a leader; they may be ahead of this replica's
     *     log
     * @throws IOException if entries are missing; the message says which
     */
    public static void check(TabletId tablet, RaftStorage storage, LogPosition applied, Optional<LogPosition> installed)
            throws IOException {
        List<LogSegmentPath> segments = LogSegmentPath.getLogSegmentPaths(storage);
        checkGaps(tablet, segments);
        long end = end(segments);
        boolean nothingAppliedSinceInstall =
                installed.isPresent() && installed.get().equals(applied);
        if (end < applied.index() && !nothingAppliedSinceInstall) {
            throw new DamagedLogException("tablet " + tablet + ": the log on disk ends at index " + end
                    + ", but the stored rows are at index " + applied.index()
                    + ": acknowledged entries are lost");
        }
        if (end < applied.index()) {
            // The node ended during an installation. Ratis would keep the open file, and could not append after it.
            new StoredLog(storage.getStorageDir().getCurrentDir().toPath()).deleteFilesThrough(applied.index());
        } else if (!segments.isEmpty()) {
            long start = number(START, segments.get(0).getPath());
            if (start > applied.index() + 1) {
                throw new DamagedLogException("tablet " + tablet + ": the stored rows are at index " + applied.index()
                        + ", but the log begins only at index " + start);
            }
            // Ratis treats what it reads here as durable, but after a killed process it may only be in the page cache.
            // Earlier segments were fsynced when they were closed.
            SmallFile.sync(segments.get(segments.size() - 1).getPath());
            SmallFile.syncFolderOf(segments.get(0).getPath());
        }
    }

    private static void checkGaps(TabletId tablet, List<LogSegmentPath> segments) throws IOException {
        for (int i = 1; i < segments.size(); i++) {
            Path before = segments.get(i - 1).getPath();
            Path after = segments.get(i).getPath();
            if (number(CLOSED_END, before) + 1 != number(START, after)) {
                throw new DamagedLogException("tablet " + tablet + ": log segments " + before.getFileName() + " and "
                        + after.getFileName() + " are not contiguous");
            }
        }
    }

    /** Index of the last readable entry; for an empty segment, its start index minus one. */
    private static long end(List<LogSegmentPath> segments) throws IOException {
        if (segments.isEmpty()) {
            return LogPosition.START.index();
        }
        LogSegmentPath last = segments.get(segments.size() - 1);
        AtomicInteger offset = new AtomicInteger(HEADER_BYTES);
        int entries = LogSegment.readSegmentFile(
                last.getPath().toFile(),
                last.getStartEnd(),
                RaftSettings.APPEND_BYTES_MAX,
                CorruptionPolicy.WARN_AND_RETURN,
                null,
                entry -> offset.addAndGet(CodedOutputStream.computeMessageSizeNoTag(entry) + Integer.BYTES));
        long next = number(START, last.getPath()) + entries;
        if (LogTail.isAltered(Files.readAllBytes(last.getPath()), offset.get(), next)) {
            throw new DamagedLogException(
                    last.getPath() + " is damaged at entry " + next + ", which may be acknowledged");
        }
        return next - 1;
    }

    private static long number(Pattern which, Path segment) throws IOException {
        Matcher name = which.matcher(segment.getFileName().toString());
        if (!name.matches()) {
            throw new IOException("unexpected name of a log segment: " + segment);
        }
        return Long.parseLong(name.group(1));
    }
}
