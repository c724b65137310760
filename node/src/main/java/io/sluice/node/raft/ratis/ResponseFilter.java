package io.sluice.node.raft.ratis;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;

/** Corrects responses of Ratis 3.3.0 before they leave this node. */
public final class ResponseFilter<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private static final long NO_CALL = -1;

    private final Function<RaftGroupId, Optional<RaftServer.Division>> replicas;
    private final Map<Long, Long> lastIndexByCall = new ConcurrentHashMap<>();

    public ResponseFilter(ServerCall<Q, R> call, Function<RaftGroupId, Optional<RaftServer.Division>> replicas) {
        super(call);
        this.replicas = replicas;
    }

    @Override
    @SuppressWarnings("unchecked") // each copy has the type of the message
    public void sendMessage(R message) {
        if (message instanceof AppendEntriesReplyProto response) {
            AppendEntriesReplyProto append = clearCallIdIfNotLeader(restoreAppend(response));
            super.sendMessage((R)
                    (isPremature(append)
                            ? append.toBuilder()
                                    .setMatchIndex(RaftLog.INVALID_LOG_INDEX)
                                    .build()
                            : append));
        } else if (message instanceof RequestVoteReplyProto vote && isFromEmptyFounder(vote)) {
            super.sendMessage((R) vote.toBuilder().clearLastEntry().build());
        } else {
            super.sendMessage(message);
        }
    }

    /** The leader sent entries up to this index, but Ratis gets the call as a heartbeat. */
    void respondAsAppend(long callId, long lastIndex) {
        lastIndexByCall.put(callId, lastIndex);
    }

    private AppendEntriesReplyProto restoreAppend(AppendEntriesReplyProto response) {
        Long lastIndex = lastIndexByCall.remove(response.getServerReply().getCallId());
        if (lastIndex == null) {
            return response;
        }
        AppendEntriesReplyProto.Builder append = response.toBuilder().setIsHearbeat(false);
        if (response.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS) {
            append.setMatchIndex(lastIndex).setNextIndex(lastIndex + 1);
        }
        return append.build();
    }

    /**
     * Leaders of releases up to 0.2.0 read under a lease. Ratis renews it with each response that matches a call, even
     * a refusal, so a deposed leader would answer reads in the moment before it steps down.
     */
    private static AppendEntriesReplyProto clearCallIdIfNotLeader(AppendEntriesReplyProto append) {
        if (append.getResult() != AppendEntriesReplyProto.AppendResult.NOT_LEADER) {
            return append;
        }
        return append.toBuilder()
                .setServerReply(append.getServerReply().toBuilder().setCallId(NO_CALL))
                .build();
    }

    /** Ratis acknowledges a repeated entry at once, even if its first copy still waits for the fsync. */
    private boolean isPremature(AppendEntriesReplyProto append) {
        return append.getMatchIndex() >= 0
                && replica(append.getServerReply())
                        .filter(replica -> replica.getRaftLog().getFlushIndex() >= append.getMatchIndex())
                        .isEmpty();
    }

    /**
     * Candidates ignore a vote that shows an empty log, in case its disk was wiped. Here a wiped disk never votes, so
     * this is a founder that has been away since before the first entry.
     */
    private boolean isFromEmptyFounder(RequestVoteReplyProto vote) {
        return replica(vote.getServerReply())
                .filter(replica -> replica.getRaftConf().getLogEntryIndex() < 0)
                .isPresent();
    }

    private Optional<RaftServer.Division> replica(RaftRpcReplyProto header) {
        return replicas.apply(RaftGroupId.valueOf(header.getRaftGroupId().getId()));
    }
}
