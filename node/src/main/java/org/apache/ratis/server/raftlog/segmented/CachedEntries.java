package org.apache.ratis.server.raftlog.segmented;

import org.apache.ratis.server.raftlog.RaftLog;

/** The entries that a log keeps on the heap. Ratis lets only classes of this package evict single ones. */
public final class CachedEntries {
    private CachedEntries() {}

    /** Evicts a range, without its end. The entries must be on disk, where Ratis reads them if it needs them again. */
    public static void evict(RaftLog raftLog, long from, long to) {
        SegmentedRaftLog log = (SegmentedRaftLog) raftLog;
        for (long index = from; index < to; index++) {
            LogSegment file = log.getRaftLogCache().getSegment(index);
            LogSegment.LogRecord record = file == null ? null : file.getLogRecord(index);
            if (file != null && record != null) {
                file.removeEntryCache(record.getTermIndex(), LogSegment.Op.REMOVE_CACHE);
            }
        }
    }
}
