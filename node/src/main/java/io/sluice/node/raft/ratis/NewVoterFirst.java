package io.sluice.node.raft.ratis;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Sends the entry that adds a voter to that voter first. In Ratis 3.3.0 a new replica casts no vote before it knows of
 * the change. If the other followers knew and the leader died, they would need that vote and never get it. For the
 * thread of one follower's appender.
 */
final class NewVoterFirst {
    /** Nothing commits meanwhile, so a new voter that has just failed is not awaited for longer. */
    static final long HOLD_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final ToLongFunction<RaftPeerId> matchIndexes;
    private final LongSupplier nanoClock;
    private long heldIndex = -1;
    private long heldNanos;
    private boolean holding;

    NewVoterFirst(ToLongFunction<RaftPeerId> matchIndexes, LongSupplier nanoClock) {
        this.matchIndexes = matchIndexes;
        this.nanoClock = nanoClock;
    }

    /** Whether entries were held back from the last request. */
    boolean isHolding() {
        return holding;
    }

    /** Returns the request without the entries that must wait; it may have none left. */
    AppendEntriesRequestProto filter(AppendEntriesRequestProto request) {
        holding = false;
        for (int i = 0; i < request.getEntriesCount(); i++) {
            LogEntryProto entry = request.getEntries(i);
            if (entry.getConfigurationEntry().getOldPeersCount() == 0
                    || entry.getIndex() <= request.getLeaderCommit()) {
                continue;
            }
            Set<RaftPeerId> added = added(entry.getConfigurationEntry());
            if (added.contains(RaftPeerId.valueOf(request.getServerRequest().getReplyId()))) {
                // The replica begins to vote with the first request that lacks this mark.
                return request.toBuilder().setInitializing(false).build();
            }
            if (mustWait(entry.getIndex(), added)) {
                holding = true;
                return request.toBuilder()
                        .clearEntries()
                        .addAllEntries(request.getEntriesList().subList(0, i))
                        .build();
            }
        }
        return request;
    }

    private boolean mustWait(long index, Set<RaftPeerId> added) {
        if (heldIndex != index) {
            heldIndex = index;
            heldNanos = nanoClock.getAsLong();
        }
        return nanoClock.getAsLong() - heldNanos < HOLD_NANOS_MAX
                && added.stream().anyMatch(voter -> matchIndexes.applyAsLong(voter) < index);
    }

    private static Set<RaftPeerId> added(RaftConfigurationProto change) {
        Set<RaftPeerId> added = new HashSet<>();
        change.getPeersList().forEach(peer -> added.add(RaftPeerId.valueOf(peer.getId())));
        change.getOldPeersList().forEach(peer -> added.remove(RaftPeerId.valueOf(peer.getId())));
        return added;
    }
}
