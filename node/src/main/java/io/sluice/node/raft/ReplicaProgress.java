package io.sluice.node.raft;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.log.Follower;
import io.sluice.node.raft.log.LeaderStall;
import io.sluice.node.raft.propose.LogSubmit;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches whether one replica commits, and makes a leader step down that does not. */
final class ReplicaProgress {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaProgress.class);

    private final TabletId tablet;
    private final LogSubmit submit;
    private final LeaderStall leaderStall = new LeaderStall();

    ReplicaProgress(TabletId tablet, LogSubmit submit) {
        this.tablet = tablet;
        this.submit = submit;
    }

    /** Called once a second for a running replica. */
    void check(RaftServer.Division division, List<NodeId> voters, Consumer<List<NodeId>> stalled) throws IOException {
        RaftLog log = division.getRaftLog();
        long appended = log.getNextIndex() - 1;
        boolean leads = division.getInfo().isLeader();

        if (leaderStall.check(leads && voters.size() > 1, appended, log.getLastCommittedIndex())) {
            LOG.warn(
                    "nothing commits, giving up the leadership tablet={} followers={}",
                    tablet,
                    Follower.of(division.getInfo()));
            stalled.accept(voters);
            submit.stepDown(division);
        }
    }

    void stepDownAsUnfit(RaftServer.Division division) throws IOException {
        LOG.warn("this node cannot serve, giving up the leadership tablet={}", tablet);
        submit.stepDown(division);
    }
}
