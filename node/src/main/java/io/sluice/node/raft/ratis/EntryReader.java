package io.sluice.node.raft.ratis;

import io.sluice.node.storage.file.StoreFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.CachedEntries;

/**
 * Reads the entries of a leader's next append to one follower. From the disk it reads only those, and caches none. For
 * one thread at a time.
 */
final class EntryReader {
    /** Small entries use far more heap than their encoded size. */
    private static final int ENTRIES_MAX = 1_000;

    /** A read also fails while its file is being renamed or purged, so only this many in a row prove damage. */
    private static final int FAILED_READS_MAX = 50;

    private final RaftServer.Division replica;
    private int failedReads;

    /**
     * The entries of an append.
     *
     * @param bytes their size on disk
     * @param isFull whether further entries did not fit
     */
    record Range(long first, int count, long bytes, boolean isFull) {}

    EntryReader(RaftServer.Division replica) {
        this.replica = replica;
    }

    boolean needsDisk(long index) {
        return CachedEntries.isOnlyOnDisk(replica.getRaftLog(), index);
    }

    /** Reads only the log's index. The first entry is taken whatever its size; none if it has been purged. */
    Range select(long first, long bytesMax) {
        RaftLog log = replica.getRaftLog();
        long available = log.getNextIndex() - first;
        long bytes = 0;
        int count = 0;
        for (; count < Math.min(available, ENTRIES_MAX); count++) {
            long next = CachedEntries.bytesOnDisk(log, first + count);
            if (next == 0 || (count > 0 && bytes + next > bytesMax)) {
                break;
            }
            bytes += next;
        }
        return new Range(first, count, bytes, count < available);
    }

    /** Returns the beginning of a range: what is cached, or else what one file has. Empty if it has been purged. */
    List<LogEntryProto> read(Range range) throws IOException {
        RaftLog log = replica.getRaftLog();
        List<LogEntryProto> entries = new ArrayList<>(range.count);
        while (entries.size() < range.count) {
            LogEntryProto entry = CachedEntries.cached(log, range.first + entries.size());
            if (entry == null) {
                break;
            }
            entries.add(entry);
        }
        return entries.isEmpty() ? readFromDisk(range) : entries;
    }

    private List<LogEntryProto> readFromDisk(Range range) throws IOException {
        try {
            List<LogEntryProto> entries = CachedEntries.readUncached(replica.getRaftLog(), range.first, range.count);
            failedReads = 0;
            return entries;
        } catch (IOException e) {
            if (++failedReads == FAILED_READS_MAX) {
                replica.getStateMachine()
                        .event()
                        .notifyLogFailed(StoreFailure.damaged("an entry cannot be read", e), null);
            }
            throw e;
        }
    }
}
