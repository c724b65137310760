package io.sluice.node.raft.ratis;

import java.util.List;
import java.util.function.ToLongFunction;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Sends a replica outside the newest configuration only what a majority of that configuration has. During a change the
 * vote of a leaving replica still counts, but Ratis never lets it become a candidate. If it had the longest log when
 * the leader died, nobody could be elected. No commit is prevented, because each needs that majority anyway.
 *
 * @param matchIndexes the last entry on the disk of each voter, the leader included
 */
record LeavingVoterLast(ToLongFunction<RaftPeerId> matchIndexes) {
    /** Returns the request without the entries that must wait; it may have none left. */
    AppendEntriesRequestProto filter(AppendEntriesRequestProto request, List<RaftPeerId> currentVoters) {
        List<RaftPeerId> voters = currentVoters;
        for (LogEntryProto entry : request.getEntriesList()) {
            // The leader appends a configuration a moment before it adopts it.
            if (entry.getIndex() > request.getLeaderCommit()
                    && entry.getConfigurationEntry().getOldPeersCount() > 0) {
                voters = entry.getConfigurationEntry().getPeersList().stream()
                        .map(peer -> RaftPeerId.valueOf(peer.getId()))
                        .toList();
            }
        }
        if (voters.contains(RaftPeerId.valueOf(request.getServerRequest().getReplyId()))) {
            return request;
        }
        long[] matches = voters.stream().mapToLong(matchIndexes).sorted().toArray();
        long last = Math.max(request.getLeaderCommit(), matches[(matches.length - 1) / 2]);
        return request.toBuilder()
                .clearEntries()
                .addAllEntries(request.getEntriesList().stream()
                        .filter(entry -> entry.getIndex() <= last)
                        .toList())
                .build();
    }
}
