package io.sluice.node.raft.ratis;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Lets a follower commit only what a request proves to be in the leader's log. If the request names no previous entry,
 * Ratis 3.3.1 takes that to be entry 0. So it commits one entry too many, which the leader can then never replace.
 */
public final class CommitGuard {
    private CommitGuard() {}

    public static AppendEntriesRequestProto limit(AppendEntriesRequestProto append) {
        if (append.hasPreviousLog()) {
            return append;
        }
        int count = append.getEntriesCount();
        long proven = count == 0
                ? RaftLog.INVALID_LOG_INDEX
                : append.getEntries(count - 1).getIndex();
        return append.toBuilder()
                .setLeaderCommit(Math.min(append.getLeaderCommit(), proven))
                .build();
    }
}
