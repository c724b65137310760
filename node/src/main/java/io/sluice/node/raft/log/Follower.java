package io.sluice.node.raft.log;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.server.DivisionInfo;

/**
 * A follower as seen by its leader.
 *
 * @param silentMillis time since its last answer
 * @param match index of the last entry that it is known to hold, or -1
 */
public record Follower(NodeId node, long silentMillis, long match) {
    /** Combines Ratis's two lists about followers, which have the same order. Empty on a replica that does not lead. */
    public static List<Follower> of(DivisionInfo info) {
        List<ServerRpcProto> heard = info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
        long[] matches = info.getFollowerMatchIndices();
        if (matches == null || matches.length != heard.size()) {
            return List.of();
        }
        return IntStream.range(0, matches.length)
                .mapToObj(i -> new Follower(
                        PeerId.parse(heard.get(i).getId().getId().toStringUtf8())
                                .node(),
                        heard.get(i).getLastRpcElapsedTimeMs(),
                        matches[i]))
                .toList();
    }
}
