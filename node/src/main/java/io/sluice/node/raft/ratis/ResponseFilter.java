package io.sluice.node.raft.ratis;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/** Corrects responses of Ratis 3.3.1 before they leave this node. */
public final class ResponseFilter {
    private ResponseFilter() {}

    /**
     * Ratis acknowledges a repeated entry at once, even if its first copy still waits for the fsync. It also
     * acknowledges entries whose term has ended during their fsync, although the next leader may have replaced them.
     */
    public static AppendEntriesReplyProto filter(
            RaftServer.Division replica, AppendEntriesRequestProto request, AppendEntriesReplyProto reply) {
        long term = replica.getInfo().getCurrentTerm();
        if (term > request.getLeaderTerm()) {
            return reply.toBuilder()
                    .setResult(AppendEntriesReplyProto.AppendResult.NOT_LEADER)
                    .setTerm(term)
                    .setMatchIndex(RaftLog.INVALID_LOG_INDEX)
                    .build();
        }
        return reply.getMatchIndex() > replica.getRaftLog().getFlushIndex()
                ? reply.toBuilder().setMatchIndex(RaftLog.INVALID_LOG_INDEX).build()
                : reply;
    }

    /**
     * Candidates ignore a vote that shows an empty log, in case its disk was wiped. Here a wiped disk never votes, so
     * this is a founder that has been away since before the first entry.
     */
    public static RequestVoteReplyProto filter(RaftServer.Division replica, RequestVoteReplyProto vote) {
        return replica.getRaftConf().getLogEntryIndex() < 0
                ? vote.toBuilder().clearLastEntry().build()
                : vote;
    }
}
