package org.apache.ratis.server.raftlog.segmented;

import org.apache.ratis.server.raftlog.RaftLog;

/** The entries that a log keeps on the heap. Ratis lets only classes of this package evict single ones. */
public final class CachedEntries {
    private CachedEntries() {}

    /**
     * Evicts the entries up to an index. They must be on disk, where Ratis reads them if it needs them again. It then
     * caches their whole file, so the cached entries of a file are always its last ones.
     */
    public static void evictThrough(RaftLog raftLog, long last) {
        SegmentedRaftLogCache files = ((SegmentedRaftLog) raftLog).getRaftLogCache();
        for (LogSegment file = files.getSegment(last);
                file != null;
                file = files.getSegment(file.getStartIndex() - 1)) {
            for (long index = Math.min(last, file.getEndIndex()); index >= file.getStartIndex(); index--) {
                LogSegment.LogRecord record = file.getLogRecord(index);
                if (record == null || file.getEntryFromCache(record.getTermIndex()) == null) {
                    break;
                }
                file.removeEntryCache(record.getTermIndex(), LogSegment.Op.REMOVE_CACHE);
            }
        }
    }

    /** Whether reading this entry would load its whole file. */
    public static boolean isOnlyOnDisk(RaftLog raftLog, long index) {
        LogSegment file = ((SegmentedRaftLog) raftLog).getRaftLogCache().getSegment(index);
        LogSegment.LogRecord record = file == null ? null : file.getLogRecord(index);
        return file != null && record != null && file.getEntryFromCache(record.getTermIndex()) == null;
    }

    public static long bytes(RaftLog raftLog) {
        SegmentedRaftLogCache files = ((SegmentedRaftLog) raftLog).getRaftLogCache();
        long bytes = 0;
        for (LogSegment file = files.getSegment(files.getEndIndex());
                file != null;
                file = files.getSegment(file.getStartIndex() - 1)) {
            bytes += file.getTotalCacheSize();
        }
        return bytes;
    }
}
