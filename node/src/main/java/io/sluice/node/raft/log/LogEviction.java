package io.sluice.node.raft.log;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.CachedEntries;

/**
 * Removes applied entries from the heap. Ratis would keep up to two log files of them for each tablet, which each
 * garbage collection copies. A leader keeps only the little that a responsive follower lacks: one that was away, or
 * is behind a narrow line, is served from the disk.
 *
 * <p>Also ends a file that has many entries, so that their index can be purged ({@link LogIndex}).
 */
public final class LogEviction {
    /** A follower that is silent for so long beyond an election timeout is not waited for. */
    private static final long SILENT_MILLIS = 1_000;

    /** Under load, entries that waited for the periodic run would survive collections, and make the heap grow. */
    private static final long STEP_BYTES = 1 << 20;

    /** With more in the cache, no follower is waited for. */
    private static final long CACHED_BYTES_MAX = 4 << 20;

    private static final int ENTRIES_BETWEEN_FILE_CHECKS = 100;

    private int entriesSinceFileCheck;
    private long bytesSinceStep;
    private long indexAtStep = -1;

    /** For the thread that applies. The last step's entries stay, because a next leader may have to send them. */
    public void applied(RaftServer.Division division, long index, int bytes) {
        if (++entriesSinceFileCheck == ENTRIES_BETWEEN_FILE_CHECKS) {
            entriesSinceFileCheck = 0;
            CachedEntries.closeFileAt(division.getRaftLog(), LogIndex.FILE_ENTRIES_MAX - ENTRIES_BETWEEN_FILE_CHECKS);
        }
        bytesSinceStep += bytes;
        if (bytesSinceStep >= STEP_BYTES) {
            run(division, indexAtStep);
            bytesSinceStep = 0;
            indexAtStep = index;
        }
    }

    public static void run(RaftServer.Division division, long applied) {
        RaftLog log = division.getRaftLog();
        long silentMillisMax = division.properties().maxRpcTimeoutMs() + SILENT_MILLIS;
        long end = Follower.of(division.getInfo()).stream()
                .filter(follower -> follower.silentMillis() < silentMillisMax
                        && follower.match() >= log.getStartIndex()
                        && !CachedEntries.isOnlyOnDisk(log, follower.next()))
                .mapToLong(Follower::match)
                .reduce(applied, Math::min);
        CachedEntries.evictThrough(log, end < applied && CachedEntries.bytes(log) > CACHED_BYTES_MAX ? applied : end);
    }
}
