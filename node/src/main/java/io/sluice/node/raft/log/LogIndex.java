package io.sluice.node.raft.log;

import java.io.IOException;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.SnapshotInfo;

/**
 * Bounds the index that Ratis keeps on the heap for all entries on disk. A replica's own heap covers the entries since
 * its last flush, {@link #OWN_KEPT_ENTRIES} before them, and the rest of their file: 28,000 entries or 7.4 MB by
 * default. To keep more, for followers or backups, a node's replicas share a tenth of its heap.
 */
final class LogIndex {
    /** The index is freed only with whole files, and 8 MB can be 90,000 entries. */
    static final int FILE_ENTRIES_MAX = 4_000;

    static final long OWN_KEPT_ENTRIES = 4_000;

    private static final long HEAP_BYTES_PER_ENTRY = 264;
    static final long SHARED_ENTRIES = Runtime.getRuntime().maxMemory() / 10 / HEAP_BYTES_PER_ENTRY;

    private LogIndex() {}

    /** How many flushed entries a replica may keep beside those that the node's other replicas keep now. */
    static long keptEntriesMax(RaftServer.Division replica) {
        RaftServer node = replica.getRaftServer();
        long free = SHARED_ENTRIES;
        for (RaftGroupId group : node.getGroupIds()) {
            if (!group.equals(replica.getMemberId().getGroupId())) {
                free -= Math.max(0, keptEntries(node, group) - OWN_KEPT_ENTRIES - FILE_ENTRIES_MAX);
            }
        }
        return OWN_KEPT_ENTRIES + Math.max(0, free);
    }

    private static long keptEntries(RaftServer node, RaftGroupId group) {
        try {
            RaftServer.Division replica = node.getDivision(group);
            SnapshotInfo flushed = replica.getStateMachine().getLatestSnapshot();
            long first = replica.getRaftLog().getStartIndex();
            return flushed == null || first < 0 ? 0 : flushed.getIndex() - first;
        } catch (IOException | IllegalStateException notOpen) {
            return 0;
        }
    }
}
