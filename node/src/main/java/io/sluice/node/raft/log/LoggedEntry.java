package io.sluice.node.raft.log;

import io.sluice.node.model.Bytes;
import io.sluice.node.raft.api.LogPosition;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * An entry as it stands in a tablet's log.
 *
 * @param data the encoded commands; empty for entries of Raft itself
 */
public record LoggedEntry(LogPosition position, Bytes data) {
    public static LoggedEntry of(LogEntryProto entry) {
        return new LoggedEntry(
                new LogPosition(entry.getTerm(), entry.getIndex()),
                new Bytes(entry.getStateMachineLogEntry().getLogData().toByteArray()));
    }
}
