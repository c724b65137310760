package io.sluice.node.raft.log;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * The voters with which one replica makes no progress: followers that acknowledge no entry, or all while there is no
 * leader. A connection may be stuck, or lead to a former address, while others to the same node work. One thread
 * checks once a second; any may ask.
 */
public final class StuckPeers {
    private static final int CHECKS_MAX = 4;

    private volatile Map<NodeId, Wait> waits = Map.of();

    private record Wait(long match, int checks) {}

    public void check(RaftServer.Division replica) {
        List<NodeId> voters = voters(replica);
        Map<NodeId, Wait> next = new HashMap<>();
        if (replica.getInfo().getLeaderId() == null) {
            voters.forEach(voter -> next.put(voter, longer(voter, -1)));
        }
        RaftLog log = replica.getRaftLog();
        for (Follower follower : Follower.of(replica.getInfo())) {
            boolean needsSnapshot = follower.next() <= log.getStartIndex();
            if (!needsSnapshot && follower.match() < log.getNextIndex() - 1 && voters.contains(follower.node())) {
                next.put(follower.node(), longer(follower.node(), follower.match()));
            }
        }
        waits = next;
    }

    public boolean contains(NodeId node) {
        Wait wait = waits.get(node);
        return wait != null && wait.checks >= CHECKS_MAX;
    }

    /** Includes a leaving voter: in a joint configuration, elections and commits need the old majority too. */
    private static List<NodeId> voters(RaftServer.Division replica) {
        return replica.getRaftConf().getAllPeers().stream()
                .map(peer -> PeerId.parse(peer.getId().toString()).node())
                .toList();
    }

    private Wait longer(NodeId node, long match) {
        Wait before = waits.get(node);
        return new Wait(match, before != null && before.match == match ? before.checks + 1 : 0);
    }
}
