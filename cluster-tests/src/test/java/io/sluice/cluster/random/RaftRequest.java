package io.sluice.cluster.random;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;

/**
 * What the test needs to know of a request between two replicas.
 *
 * @param from the sender's Raft id, which changes with its data directory
 * @param entries those that the request shows to be in the sender's log, in their order
 * @param commitIndex -1 unless a leader tells it
 */
record RaftRequest(
        Kind kind, int tablet, String from, String to, long term, List<LogPosition> entries, long commitIndex) {
    enum Kind {
        HEARTBEAT,
        APPEND,
        SNAPSHOT,
        PRE_VOTE,
        VOTE,
        START_ELECTION
    }

    /** Empty for a frame of another type, such as a ping. */
    static Optional<RaftRequest> parse(int frameType, byte[] body) throws IOException {
        return switch (frameType) {
            case 16 -> Optional.of(of(AppendEntriesRequestProto.parseFrom(body)));
            case 17 -> {
                var request = InstallSnapshotRequestProto.parseFrom(body);
                yield Optional.of(
                        of(Kind.SNAPSHOT, request.getServerRequest(), request.getLeaderTerm(), List.of(), -1));
            }
            case 18 -> {
                var request = RequestVoteRequestProto.parseFrom(body);
                yield Optional.of(of(
                        request.getPreVote() ? Kind.PRE_VOTE : Kind.VOTE,
                        request.getServerRequest(),
                        request.getCandidateTerm(),
                        List.of(position(request.getCandidateLastEntry())),
                        -1));
            }
            case 19 -> {
                var request = StartLeaderElectionRequestProto.parseFrom(body);
                long term = request.getLeaderLastEntry().getTerm();
                yield Optional.of(of(Kind.START_ELECTION, request.getServerRequest(), term, List.of(), -1));
            }
            default -> Optional.empty();
        };
    }

    boolean isFromLeader() {
        return kind != Kind.PRE_VOTE && kind != Kind.VOTE;
    }

    LogPosition lastEntry() {
        return entries.get(entries.size() - 1);
    }

    /** Whether a reply grants this vote, or acknowledges these entries. */
    boolean isAcceptedBy(byte[] reply) throws IOException {
        return switch (kind) {
            case VOTE -> RequestVoteReplyProto.parseFrom(reply).getServerReply().getSuccess();
            case APPEND -> {
                var answer = AppendEntriesReplyProto.parseFrom(reply);
                yield answer.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS
                        && answer.getMatchIndex() == lastEntry().index();
            }
            case HEARTBEAT, SNAPSHOT, PRE_VOTE, START_ELECTION -> false;
        };
    }

    private static RaftRequest of(AppendEntriesRequestProto request) {
        List<LogPosition> entries = new ArrayList<>();
        if (request.hasPreviousLog()) {
            entries.add(position(request.getPreviousLog()));
        }
        request.getEntriesList().forEach(entry -> entries.add(new LogPosition(entry.getTerm(), entry.getIndex())));
        return of(
                request.getEntriesCount() == 0 ? Kind.HEARTBEAT : Kind.APPEND,
                request.getServerRequest(),
                request.getLeaderTerm(),
                entries,
                request.getLeaderCommit());
    }

    private static RaftRequest of(
            Kind kind, RaftRpcRequestProto header, long term, List<LogPosition> entries, long commitIndex) {
        // A group's id ends in the number of its tablet.
        int tablet =
                header.getRaftGroupId().getId().asReadOnlyByteBuffer().slice().getInt(12) & Integer.MAX_VALUE;
        return new RaftRequest(
                kind,
                tablet,
                header.getRequestorId().toStringUtf8(),
                header.getReplyId().toStringUtf8(),
                term,
                entries,
                commitIndex);
    }

    private static LogPosition position(TermIndexProto entry) {
        return new LogPosition(entry.getTerm(), entry.getIndex());
    }
}
