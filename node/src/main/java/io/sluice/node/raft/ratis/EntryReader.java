package io.sluice.node.raft.ratis;

import io.sluice.node.storage.file.StoreFailure;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.server.raftlog.segmented.CachedEntries;

/** Reads the entries of a leader's next append to one follower. For one thread at a time. */
final class EntryReader {
    /** Small entries use far more heap than their encoded size. */
    private static final int ENTRIES_MAX = 1_000;

    /** A read also fails while its file is being purged, so only this many in a row prove damage. */
    private static final int FAILED_READS_MAX = 50;

    private final RaftServer.Division replica;
    private final LogLoads loads;
    private int failedReads;

    EntryReader(RaftServer.Division replica, LogLoads loads) {
        this.replica = replica;
        this.loads = loads;
    }

    boolean needsDisk(long index) {
        return CachedEntries.isOnlyOnDisk(replica.getRaftLog(), index);
    }

    /** Empty if the entries must wait for their turn to be loaded, or have been purged. */
    List<LogEntryProto> read(long first) throws RaftLogIOException {
        try {
            List<LogEntryProto> entries =
                    needsDisk(first) && !loads.tryLoad(replica, first) ? List.of() : cached(first);
            failedReads = entries.isEmpty() ? failedReads : 0;
            return entries;
        } catch (RaftLogIOException e) {
            if (++failedReads == FAILED_READS_MAX) {
                replica.getStateMachine()
                        .event()
                        .notifyLogFailed(StoreFailure.damaged("an entry cannot be read", e), null);
            }
            throw e;
        }
    }

    private List<LogEntryProto> cached(long first) throws RaftLogIOException {
        RaftLog log = replica.getRaftLog();
        List<LogEntryProto> entries = new ArrayList<>();
        long end = Math.min(log.getNextIndex(), first + ENTRIES_MAX);
        long bytes = 0;
        for (long index = first; index < end && (index == first || !needsDisk(index)); index++) {
            LogEntryProto entry = log.get(index);
            bytes += entry == null ? 0 : entry.getSerializedSize();
            if (entry == null || (index > first && bytes > RaftSettings.APPEND_BYTES_MAX.getSize())) {
                break;
            }
            entries.add(entry);
        }
        return entries;
    }
}
