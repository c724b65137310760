package io.sluice.node.raft.log;

import io.sluice.node.model.Bytes;
import io.sluice.node.storage.buffer.EntryLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.EntryOffset;

/**
 * A file of a replica's log.
 *
 * @param applied index of the last entry that the replica has applied
 */
public record LogFile(Path directory, long first, LongSupplier applied) implements EntryLocation.LogFile {
    /** Empty if the log does not have the entry. */
    public static Optional<EntryLocation> locate(LogEntryProto entry, RaftLog log, Path directory, LongSupplier applied)
            throws IOException {
        Bytes data = EntrySlice.of(entry.getStateMachineLogEntry().getLogData());
        return EntryOffset.of(log, entry)
                .map(at -> new EntryLocation(data, new LogFile(directory, at.firstIndex(), applied), at.offset()));
    }

    /** Ratis truncates even a closed file if it ends in entries that are not committed. */
    @Override
    public Optional<Path> closed() throws IOException {
        return LogRetention.segments(directory).stream()
                .filter(file -> file.first() == first && file.last() <= applied.getAsLong())
                .map(LogRetention.Segment::path)
                .findFirst();
    }
}
