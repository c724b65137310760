package io.sluice.node.raft.log;

import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.raft.ratis.RaftSettings;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;

/** The log files of a replica. */
public record StoredLog(Path directory) {
    /**
     * Reads the position of each entry of a closed replica. Returns false at the first gap or unreadable entry.
     *
     * @param tornTail whether the last file may end in an incomplete entry, as it does after a crash
     */
    public boolean read(boolean tornTail, Consumer<LogPosition> consumer) throws IOException {
        long next = -1;
        for (LogSegmentPath file : files()) {
            if (next >= 0 && start(file) != next) {
                return false;
            }
            OptionalLong end = read(file, tornTail, consumer);
            if (end.isEmpty()) {
                return false;
            }
            next = end.getAsLong();
        }
        return true;
    }

    /**
     * The first index of the newest file that is damaged, or that a missing one should follow; empty if a running
     * replica could open its log again. Files that are purged or renamed meanwhile are left out.
     *
     * @param applied an index that the replica had applied before this call; later entries may be half written
     */
    public OptionalLong newestDamagedFile(long applied) throws IOException {
        List<LogSegmentPath> files = files();
        // The newest first, because the open file is the next to be renamed.
        for (int i = files.size() - 1; i >= 0; i--) {
            LogSegmentPath file = files.get(i);
            long needed = i + 1 < files.size() ? start(files.get(i + 1)) : applied + 1;
            boolean last = i + 1 == files.size();
            long end = read(file, true, entry -> {}).orElse(-1);
            // After a snapshot was installed, a closed last file may end before it.
            if ((end < 0 || (end < needed && (!last || isOpen(file)))) && Files.exists(file.getPath())) {
                return OptionalLong.of(start(file));
            }
        }
        return OptionalLong.empty();
    }

    /** The first index of the next file that begins after an index; empty if there is none. */
    public OptionalLong fileAfter(long index) throws IOException {
        return files().stream()
                .mapToLong(StoredLog::start)
                .filter(start -> start > index)
                .findFirst();
    }

    /** Deletes the files that begin at an index or before it, the oldest first. */
    void deleteFilesThrough(long index) throws IOException {
        for (LogSegmentPath file : files()) {
            if (start(file) <= index) {
                Files.deleteIfExists(file.getPath());
            }
        }
    }

    /** Returns the index after the file's last entry; empty if it cannot be read, or lacks one that its name has. */
    private static OptionalLong read(LogSegmentPath file, boolean tornTail, Consumer<LogPosition> consumer) {
        try {
            long end = start(file)
                    + LogSegment.readSegmentFile(
                            file.getPath().toFile(),
                            file.getStartEnd(),
                            RaftSettings.APPEND_BYTES_MAX,
                            isOpen(file) && tornTail ? CorruptionPolicy.WARN_AND_RETURN : CorruptionPolicy.EXCEPTION,
                            null,
                            entry -> consumer.accept(new LogPosition(entry.getTerm(), entry.getIndex())));
            return isOpen(file) || end == Long.parseLong(bounds(file)[1]) + 1
                    ? OptionalLong.of(end)
                    : OptionalLong.empty();
        } catch (IOException | IllegalStateException unreadable) {
            return OptionalLong.empty();
        }
    }

    static long start(LogSegmentPath file) {
        return Long.parseLong(bounds(file)[0]);
    }

    static boolean isOpen(LogSegmentPath file) {
        return bounds(file).length == 1;
    }

    private static String[] bounds(LogSegmentPath file) {
        return file.getPath().getFileName().toString().replaceAll("[a-z_]", "").split("-", 2);
    }

    /**
     * The files in the order of their entries, but for an empty open one. Ratis deletes such a file when it is asked
     * for its indexes, although a running replica may just have created it.
     */
    public List<LogSegmentPath> files() throws IOException {
        return StoreFiles.list(directory).stream()
                .filter(file -> !file.getFileName().toString().startsWith("log_inprogress_")
                        || file.toFile().length() > 0)
                .map(LogSegmentPath::matchLogSegment)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(LogSegmentPath::getStartEnd))
                .toList();
    }
}
