package org.apache.ratis.server.raftlog.segmented;

import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

/**
 * Where the data of an entry begins on disk. Ratis tells that only to classes of this package.
 *
 * @param firstIndex of the first entry in the same file, which names the file
 */
public record EntryOffset(long firstIndex, int offset) {
    /** Empty if the log does not have the entry. */
    public static Optional<EntryOffset> of(RaftLog log, LogEntryProto entry) {
        LogSegment file = ((SegmentedRaftLog) log).getRaftLogCache().getSegment(entry.getIndex());
        return Optional.ofNullable(file)
                .map(found -> found.getLogRecord(entry.getIndex()))
                .map(record -> new EntryOffset(
                        file.getStartIndex(), Math.toIntExact(record.getOffset()) + bytesBeforeData(entry)));
    }

    /** A file has the length of an entry, its term and index, and then a message whose first field is the data. */
    private static int bytesBeforeData(LogEntryProto entry) {
        StateMachineLogEntryProto last = entry.getStateMachineLogEntry();
        return CodedOutputStream.computeUInt32SizeNoTag(entry.getSerializedSize())
                + entry.getSerializedSize()
                - last.getSerializedSize()
                + CodedOutputStream.computeTagSize(StateMachineLogEntryProto.LOGDATA_FIELD_NUMBER)
                + CodedOutputStream.computeUInt32SizeNoTag(last.getLogData().size());
    }
}
