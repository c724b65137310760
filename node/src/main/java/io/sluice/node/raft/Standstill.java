package io.sluice.node.raft;

import io.sluice.node.raft.ratis.RoleInfo;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.server.RaftServer;

/**
 * Detects that a replica applies nothing although entries are waiting. Time is counted in checks, not by the clock, so
 * a process that was paused does not count as stalled.
 */
final class Standstill {
    /** Maximum silence of a leader that counts as connected. */
    private static final long LEADER_MILLIS_MAX = 2_000;

    private long appliedBefore = -1;
    private volatile int checks;
    private int stuckChecks;

    /** Checks a running replica. */
    void check(RaftServer.Division division, long applied, boolean installing) {
        check(applied, division.getRaftLog().getLastCommittedIndex(), known(division), installing);
    }

    /**
     * Counts the checks without progress.
     *
     * @param committedHere index of the last committed entry in this replica's own log
     * @param known index of the last entry that this node knows to be committed and can get; empty if unknown
     * @param installing whether a checkpoint is being fetched
     */
    void check(long applied, long committedHere, OptionalLong known, boolean installing) {
        boolean stands = applied == appliedBefore && known.isPresent() && known.getAsLong() > applied && !installing;
        checks = stands ? checks + 1 : 0;
        stuckChecks = stands && committedHere > applied ? stuckChecks + 1 : 0;
        appliedBefore = applied;
    }

    /** Number of consecutive checks without progress. */
    int checks() {
        return checks;
    }

    /**
     * The last of those checks, in which the entries were in this replica's own log. Only then can a restart help: it
     * makes no line faster.
     */
    int stuckChecks() {
        return stuckChecks;
    }

    /**
     * Index up to which this replica should be able to apply. Entries committed in its own log can always be applied;
     * those committed elsewhere only while a leader sends them.
     */
    private static OptionalLong known(RaftServer.Division division) {
        LongStream here = LongStream.of(division.getRaftLog().getLastCommittedIndex());
        // For a follower without a leader, Ratis reports one that has no id and was heard this moment.
        ServerRpcProto leader =
                RoleInfo.read(division.getInfo()).getFollowerInfo().getLeaderInfo();
        boolean hearsLeader = leader.hasId() && leader.getLastRpcElapsedTimeMs() < LEADER_MILLIS_MAX;
        return hearsLeader
                ? LongStream.concat(here, division.getCommitInfos().stream().mapToLong(CommitInfoProto::getCommitIndex))
                        .max()
                : here.max();
    }
}
