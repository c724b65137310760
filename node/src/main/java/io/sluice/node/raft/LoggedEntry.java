package io.sluice.node.raft;

import io.sluice.node.command.Bytes;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * An entry as it stands in a tablet's log.
 *
 * @param data the encoded commands; empty for entries of Raft itself
 */
public record LoggedEntry(LogPosition position, Bytes data) {
    static LoggedEntry of(LogEntryProto entry) {
        return new LoggedEntry(
                new LogPosition(entry.getTerm(), entry.getIndex()),
                new Bytes(entry.getStateMachineLogEntry().getLogData().toByteArray()));
    }
}
