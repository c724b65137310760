package io.sluice.node.raft.ratis;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.server.raftlog.segmented.CachedEntries;

/**
 * Paces the log files that a node's replicas load into the heap, to replay them. After a restart every tablet does so
 * at once. Thread-safe.
 */
public final class LogLoads {
    private static final long CACHED_BYTES_MAX = Runtime.getRuntime().maxMemory() / 8;

    /** Beyond the limit files are still loaded this often, because cached entries may be waiting for them. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private final ReentrantLock loading = new ReentrantLock();
    private final Set<RaftLog> loaded = Collections.newSetFromMap(new WeakHashMap<>());
    private long loadedNanos = System.nanoTime();

    /** Called after an entry was applied. Blocks if the next one is due and not cached, until it may be loaded. */
    public void prepareNext(RaftServer.Division replica, long applied) {
        RaftLog log = replica.getRaftLog();
        if (applied < log.getLastCommittedIndex() && CachedEntries.isOnlyOnDisk(log, applied + 1)) {
            CachedEntries.evictThrough(log, applied);
            try {
                while (!tryLoad(replica, applied + 1)) {
                    LockSupport.parkNanos(POLL_NANOS);
                }
            } catch (RaftLogIOException e) {
                // Ratis reads the entry next, and handles the failure.
            }
        }
    }

    /** Loads the file of an entry, unless that must wait. */
    private boolean tryLoad(RaftServer.Division replica, long index) throws RaftLogIOException {
        if (!loading.tryLock()) {
            return false;
        }
        try {
            if (System.nanoTime() - loadedNanos < PAUSE_NANOS
                    && loaded.stream().mapToLong(CachedEntries::bytes).sum() > CACHED_BYTES_MAX) {
                return false;
            }
            replica.getRaftLog().get(index);
            loaded.add(replica.getRaftLog());
            loadedNanos = System.nanoTime();
            return true;
        } finally {
            loading.unlock();
        }
    }
}
