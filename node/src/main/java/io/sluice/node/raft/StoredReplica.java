package io.sluice.node.raft;

import io.sluice.node.model.Limits;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.raft.log.LoggedEntry;
import io.sluice.node.raft.log.StoredLog;
import io.sluice.node.raft.ratis.GroupIds;
import io.sluice.node.raft.ratis.RaftSettings;
import io.sluice.node.raft.ratis.VoteRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;

/** The files of a replica whose node is stopped. */
public final class StoredReplica {
    private final TabletId tablet;
    private final Path folder;

    /** @param directory holds all replicas of the node */
    public StoredReplica(Path directory, String clusterId, TabletId tablet) {
        this.tablet = tablet;
        this.folder =
                directory.resolve(new GroupIds(clusterId).of(tablet).getUuid().toString());
    }

    /** The replicas in a directory, ordered by tablet. */
    public static List<StoredReplica> list(Path directory, String clusterId) {
        return IntStream.range(0, Limits.TABLETS_MAX)
                .mapToObj(number -> new StoredReplica(directory, clusterId, new TabletId(number)))
                .filter(replica -> Files.isDirectory(replica.log()))
                .toList();
    }

    public TabletId tablet() {
        return tablet;
    }

    public Path folder() {
        return folder;
    }

    /** The directory of the rows, which is created if necessary. */
    public Path rows() throws IOException {
        return state().rows();
    }

    /** Reads all entries in order, committed or not. */
    public void readLog(Consumer<LoggedEntry> consumer) throws IOException {
        for (LogSegmentPath segment : new StoredLog(log()).files()) {
            LogSegment.readSegmentFile(
                    segment.getPath().toFile(),
                    segment.getStartEnd(),
                    RaftSettings.APPEND_BYTES_MAX,
                    CorruptionPolicy.WARN_AND_RETURN,
                    null,
                    entry -> consumer.accept(LoggedEntry.of(entry)));
        }
    }

    /** Completes a new replica whose rows are at this position and whose log is empty. */
    public void seed(LogPosition position) throws IOException {
        state().markInstalled(position);
        VoteRecord.write(Files.createDirectories(log()).resolve(VoteRecord.FILE), position.term());
    }

    private StateDirectory state() throws IOException {
        return StateDirectory.open(folder.resolve("state"));
    }

    private Path log() {
        return folder.resolve(ReplicaFolders.LOG);
    }
}
