package io.sluice.node.raft.log;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.raft.ratis.RoleInfo;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.LeaderInfoProto;
import org.apache.ratis.server.DivisionInfo;

/**
 * A follower as seen by its leader.
 *
 * @param silentMillis time since its last answer
 * @param match index of the last entry that it is known to hold, or -1
 * @param next index of the next entry that the leader will send to it
 */
public record Follower(NodeId node, long silentMillis, long match, long next) {
    /**
     * Combines Ratis's three lists about followers. Their order changes with the term, and when an appender restarts,
     * so they are read again if that happened meanwhile. Empty on a replica that does not lead.
     */
    public static List<Follower> of(DivisionInfo info) {
        while (true) {
            LeaderInfoProto before = RoleInfo.read(info).getLeaderInfo();
            long[] matches = info.getFollowerMatchIndices();
            long[] nexts = info.getFollowerNextIndices();
            if (matches == null || nexts == null) {
                return List.of();
            }
            LeaderInfoProto after = RoleInfo.read(info).getLeaderInfo();
            List<NodeId> nodes = nodes(after);
            if (before.getTerm() == after.getTerm()
                    && nodes.equals(nodes(before))
                    && matches.length == nodes.size()
                    && nexts.length == nodes.size()) {
                return IntStream.range(0, nodes.size())
                        .mapToObj(i -> new Follower(
                                nodes.get(i), after.getFollowerInfo(i).getLastRpcElapsedTimeMs(), matches[i], nexts[i]))
                        .toList();
            }
        }
    }

    private static List<NodeId> nodes(LeaderInfoProto leader) {
        return leader.getFollowerInfoList().stream()
                .map(follower ->
                        PeerId.parse(follower.getId().getId().toStringUtf8()).node())
                .toList();
    }
}
