package io.sluice.node.raft.log;

import io.sluice.node.raft.api.FileVerdict;
import java.io.IOException;
import java.util.OptionalLong;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.segmented.CachedEntries;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Purges the damaged files of a running replica's log, which would close the replica at its next start. The flushed
 * rows hold all that their entries say, so this needs no other node, and the replica serves and votes meanwhile.
 */
public record LogRepair(RaftServer.Division division, LogRetention retention) {
    private static final Logger LOG = LoggerFactory.getLogger(LogRepair.class);

    /**
     * Reads the log, and takes the next step if it is damaged. Blocks.
     *
     * @param applied an index that the replica had applied before this call
     * @param flushed index up to which its rows are on disk
     */
    public FileVerdict step(long applied, long flushed) throws IOException {
        StoredLog log = new StoredLog(
                division.getRaftStorage().getStorageDir().getCurrentDir().toPath());
        CachedEntries.createMissingFiles(division.getRaftLog(), applied);
        // Twice, because a listing can miss a file that is being renamed.
        OptionalLong damaged = log.newestDamagedFile(applied);
        if (damaged.isPresent()) {
            damaged = log.newestDamagedFile(applied);
        }
        if (damaged.isEmpty()) {
            return FileVerdict.WHOLE;
        }
        OptionalLong next = log.fileAfter(damaged.getAsLong());
        if (next.isEmpty()) {
            return FileVerdict.NEEDS_NEW_TERM;
        }
        long last = next.getAsLong() - 1;
        if (last < division.getRaftLog().getStartIndex()) {
            log.deleteFilesThrough(last); // a purge that met a missing file has left them behind
        } else if (last > flushed) {
            retention.requestFlush(last);
        } else {
            LOG.error("the log has a damaged or missing file, purging it log={} through={}", log.directory(), last);
            var unused = division.getRaftLog().purge(last); // Ratis logs failures itself
        }
        return FileVerdict.PENDING;
    }
}
