package io.sluice.node.raft.log;

import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.raft.ratis.RaftSettings;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;

/** The log files of a closed replica. */
public record StoredLog(Path directory) {
    /**
     * Reads the position of each entry in order. Returns false at the first gap or unreadable entry.
     *
     * @param tornTail whether the last file may end in an incomplete entry, as it does after a crash
     */
    public boolean read(boolean tornTail, Consumer<LogPosition> consumer) throws IOException {
        long next = -1;
        for (LogSegmentPath file : files()) {

            String[] bounds = file.getPath()
                    .getFileName()
                    .toString()
                    .replaceAll("[a-z_]", "")
                    .split("-", 2);
            boolean open = bounds.length == 1;
            long start = Long.parseLong(bounds[0]);
            if (next >= 0 && start != next) {
                return false;
            }
            try {
                next = start
                        + LogSegment.readSegmentFile(
                                file.getPath().toFile(),
                                file.getStartEnd(),
                                RaftSettings.APPEND_BYTES_MAX,
                                open && tornTail ? CorruptionPolicy.WARN_AND_RETURN : CorruptionPolicy.EXCEPTION,
                                null,
                                entry -> consumer.accept(new LogPosition(entry.getTerm(), entry.getIndex())));
            } catch (IOException | IllegalStateException unreadable) {
                return false;
            }
            if (!open && next != Long.parseLong(bounds[1]) + 1) {
                return false;
            }
        }
        return true;
    }

    /** The files in the order of their entries. */
    public List<LogSegmentPath> files() throws IOException {
        return StoreFiles.list(directory).stream()
                .map(LogSegmentPath::matchLogSegment)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(LogSegmentPath::getStartEnd))
                .toList();
    }
}
