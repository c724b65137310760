package io.sluice.node.raft;

import com.google.common.collect.Sets;
import io.sluice.node.model.Invariant;
import io.sluice.node.model.PeerId;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.log.Follower;
import io.sluice.node.raft.propose.Failures;
import io.sluice.node.raft.propose.LogSubmit;
import io.sluice.node.raft.ratis.GroupIds;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes the voters of one tablet. Ratis brings a new replica up to date before it lets it vote, and then
 * changes the voters by joint consensus.
 *
 * <p>Only one voter changes at a time. In Ratis 3.3.1 a leader that is elected during a change leaves the joint
 * configuration at once, even if it is not committed. That is safe only if every old majority overlaps every new one.
 */
final class Voters {
    private final TabletStateMachine stateMachine;
    private final LogSubmit submit;

    /** The term in which a change is running; 0 if none is. A change ends with its leader's term. */
    private final AtomicLong changingTerm = new AtomicLong();

    private volatile boolean joined;

    Voters(TabletStateMachine stateMachine, LogSubmit submit) {
        this.stateMachine = stateMachine;
        this.submit = submit;
    }

    /** The voters in order; empty unless this replica leads and no change is running. */
    List<PeerId> committed() {
        RaftServer.Division division = stateMachine.division();
        List<PeerId> voters = stable(division);
        return division != null && hasFormerVoters(division, voters) ? List.of() : voters;
    }

    /**
     * A leader that was elected during a removal goes on replicating to the removed voter. It could never add that
     * node again, and would fill a new replica there without a snapshot. So the change ends only with the next term.
     */
    void endInterruptedChange(RaftServer.Division division) throws IOException {
        // Read twice: a change that begins in between has more followers than voters too.
        if (hasFormerVoters(division, stable(division)) && !stable(division).isEmpty()) {
            submit.stepDown(division);
        }
    }

    private static boolean hasFormerVoters(RaftServer.Division division, List<PeerId> voters) {
        return !voters.isEmpty() && Follower.of(division.getInfo()).size() >= voters.size();
    }

    private List<PeerId> stable(RaftServer.@Nullable Division division) {
        if (division == null
                || !division.getInfo().isLeaderReady()
                || changingTerm.get() == division.getInfo().getCurrentTerm()) {
            return List.of();
        }
        RaftConfiguration current = division.getRaftConf();
        if (!current.getPreviousPeers().isEmpty()
                || current.getLogEntryIndex() > division.getRaftLog().getLastCommittedIndex()) {
            return List.of();
        }
        return current.getCurrentPeers().stream()
                .map(peer -> PeerId.parse(peer.getId().toString()))
                .sorted()
                .toList();
    }

    /**
     * Whether this replica's own log on disk has made it a voter. The others can commit that without it; until it
     * knows, it is no candidate.
     */
    boolean hasJoined(RaftServer.Division replica) {
        if (!joined) {
            RaftConfiguration known = replica.getRaftConf();
            RaftPeer self = replica.getPeer();
            joined = known.getCurrentPeers().contains(self)
                    && (known.getPreviousPeers().isEmpty()
                            || known.getPreviousPeers().contains(self))
                    && known.getLogEntryIndex() <= replica.getRaftLog().getFlushIndex();
        }
        return joined;
    }

    CompletableFuture<Void> change(List<PeerId> before, List<PeerId> after) {
        Invariant.check(
                Sets.symmetricDifference(Set.copyOf(before), Set.copyOf(after)).size() <= 1,
                "one voter changes at a time");
        RaftServer.Division division = stateMachine.division();
        if (division == null) {
            return CompletableFuture.failedFuture(ProposeFailure.unknown("the replica is closed"));
        }
        var arguments = SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(GroupIds.peers(before))
                .setServersInNewConf(GroupIds.peers(after))
                .build();
        long term = division.getInfo().getCurrentTerm();
        changingTerm.set(term);
        CompletableFuture<RaftClientReply> answer;
        try {
            answer = division.getRaftServer()
                    .setConfigurationAsync(new SetConfigurationRequest(
                            submit.clientId(),
                            division.getId(),
                            stateMachine.getGroupId(),
                            submit.nextCallId(),
                            arguments));
        } catch (IOException | RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        return answer.handle(Failures::cause).thenAccept(cause -> {
            changingTerm.compareAndSet(term, 0);
            if (cause != null) {
                throw ProposeFailure.unknown(Failures.text(cause));
            }
        });
    }

    void cancelChange() {
        RaftServer.Division division = stateMachine.division();
        try {
            if (division != null && changingTerm.get() == division.getInfo().getCurrentTerm()) {
                submit.stepDown(division);
            }
        } catch (IOException e) {
            throw ProposeFailure.unknown(Failures.text(e));
        }
    }
}
